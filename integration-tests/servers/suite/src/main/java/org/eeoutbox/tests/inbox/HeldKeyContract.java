package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.Inbox;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * A PostgreSQL session holds an inbox key and does nothing more, as the backend of a silently lost connection does. A backend that
 * waits for that key would go on waiting after the driver's read timeout has closed its socket.
 */
@NullMarked
@SuppressWarnings("NullAway.Init") // The container injects the fields.
public abstract class HeldKeyContract {

    @Inject
    Inbox inbox;

    @Inject
    Retries retries;

    @Resource
    UserTransaction transaction;

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource pool;

    /** For the server's subclass. */
    protected HeldKeyContract() {}

    /** The application of the test. */
    protected static WebArchive deployment() {
        return new TestWar()
                .outbox()
                .classes(HeldKeyContract.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.relay", "off")
                .build();
    }

    @Test
    void retriesLeaveNoBackendWaiting() throws Exception {
        String id = UUID.randomUUID().toString();
        transaction.begin();
        try {
            number("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('held', '" + id + "') RETURNING 1");

            for (int retry = 0; retry < 2; retry++) {
                assertThatThrownBy(() -> retries.process(id)).isInstanceOf(OutboxStoreException.class);
            }

            assertThat(number("SELECT count(*) FROM pg_locks"
                            + " WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))"))
                    .isZero();
        } finally {
            transaction.rollback();
        }
        assertThat(inbox.process(ReceivedEvent.of(id), "held", () -> {})).isEqualTo(Inbox.Outcome.PROCESSED);
    }

    /** Closes its handle, which Payara would otherwise take along into the retries' transactions. */
    private int number(String query) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getInt(1);
        }
    }

    /** Processes an event on a connection with a read timeout, which the test's pool lacks. */
    @Dependent
    public static class Retries {
        @Inject
        Inbox inbox;

        @Resource(lookup = "java:comp/env/jdbc/outbox-test")
        DataSource pool;

        /** For CDI. */
        public Retries() {}

        /** Runs in a transaction of its own. */
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        public void process(String id) throws SQLException {
            try (Connection connection = pool.getConnection()) {
                int before = connection.getNetworkTimeout();
                Connection driver = connection.unwrap(Connection.class);
                driver.setNetworkTimeout(Runnable::run, 5_000);
                try {
                    inbox.process(ReceivedEvent.of(id), "held", () -> {});
                } finally {
                    try {
                        driver.setNetworkTimeout(Runnable::run, before);
                    } catch (SQLException closed) {
                        // The read timeout has closed it, and the pool discards it.
                    }
                }
            }
        }
    }
}
