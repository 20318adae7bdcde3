package org.eeoutbox.tests.delivery;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.ConsumerFailedException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Consumers that catch an SQL error, on the kit's H2. */
@OutboxTest(
        beans = CaughtErrorsTest.Catcher.class,
        config = {
            "mp.messaging.incoming.strict.connector=smallrye-kafka",
            "mp.messaging.incoming.lenient.connector=smallrye-kafka",
            "outbox.consumer.lenient.aborted-transaction=accept"
        })
@Tag("smoke")
@Tag("guard")
public class CaughtErrorsTest {

    private static final CyclicBarrier BOTH_LOCKED = new CyclicBarrier(2);

    public record Task(String id) {}

    @ApplicationScoped
    public static class Catcher {

        @Incoming("strict")
        @Idempotent("strict")
        public void strict(@ConsumedEvent(type = "deadlock") Task task) throws Exception {
            loseDeadlock();
        }

        @Incoming("lenient")
        @Idempotent("lenient")
        public void lenient(@ConsumedEvent(type = "deadlock") Task task) throws Exception {
            loseDeadlock();
        }

        @Incoming("strict")
        @Idempotent("duplicates")
        public void duplicate(@ConsumedEvent(type = "duplicate") Task task) throws Exception {
            writeAround("INSERT INTO caught_lock VALUES ('a', 0)");
        }

        @Incoming("strict")
        @Transactional
        public void duplicateWithoutInbox(@ConsumedEvent(type = "duplicate") Task task) throws Exception {
            writeAround("INSERT INTO caught_lock VALUES ('a', 0)");
        }

        private static void loseDeadlock() throws Exception {
            execute(lock("a"));
            BOTH_LOCKED.await(60, SECONDS);
            writeAround(lock("b"));
        }

        private static void writeAround(String failing) throws Exception {
            execute("INSERT INTO caught_effect VALUES ('before')");
            assertThatThrownBy(() -> execute(failing)).isInstanceOf(SQLException.class);
            execute("INSERT INTO caught_effect VALUES ('after')");
        }
    }

    @Inject
    TestOutbox outbox;

    @BeforeEach
    void createTables() throws Exception {
        execute("DROP TABLE IF EXISTS caught_effect, caught_lock");
        execute("CREATE TABLE caught_effect (name varchar(10))");
        execute("CREATE TABLE caught_lock (id varchar(1) PRIMARY KEY, n integer)");
        execute("INSERT INTO caught_lock VALUES ('a', 0), ('b', 0)");
    }

    @Test
    void aCaughtDeadlockFailsTheCall() throws Exception {
        FutureTask<Boolean> rival = startRival();

        assertThatThrownBy(() -> outbox.receive("strict", "deadlock", "{}"))
                .isInstanceOf(ConsumerFailedException.class)
                .hasStackTraceContaining("H2 has aborted its transaction")
                .hasStackTraceContaining("outbox.consumer.strict.aborted-transaction=accept");

        rival.get(60, SECONDS);
        assertThat(effects()).isEmpty();
    }

    @Test
    void theSettingAcceptsTheLossOfTheEarlierWrites() throws Exception {
        FutureTask<Boolean> rival = startRival();

        outbox.receive("lenient", "deadlock", "{}");

        rival.get(60, SECONDS);
        assertThat(effects()).containsExactly("after");
    }

    @Test
    void aCaughtDuplicateKeyIsHarmless() throws Exception {
        outbox.receive("strict", "duplicate", "{}");

        assertThat(effects()).containsExactlyInAnyOrder("before", "after", "before", "after");
    }

    /** H2 rolls back the younger transaction, which is the consumer's. */
    private static FutureTask<Boolean> startRival() throws Exception {
        Connection connection = connect();
        connection.setAutoCommit(false);
        Statement statement = connection.createStatement();
        statement.execute(lock("b"));
        FutureTask<Boolean> rival = new FutureTask<>(() -> {
            try (connection;
                    statement) {
                BOTH_LOCKED.await(60, SECONDS);
                statement.execute(lock("a"));
                connection.rollback();
                return true;
            }
        });
        new Thread(rival, "rival").start();
        return rival;
    }

    private static String lock(String row) {
        return "UPDATE caught_lock SET n = n + 1 WHERE id = '" + row + "'";
    }

    private static List<String> effects() throws Exception {
        List<String> names = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT name FROM caught_effect")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    private static void execute(String sql) throws Exception {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Connection connect() throws NamingException, SQLException {
        return InitialContext.<DataSource>doLookup("java:app/jdbc/shop").getConnection();
    }
}
