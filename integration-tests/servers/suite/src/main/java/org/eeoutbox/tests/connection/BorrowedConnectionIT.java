package org.eeoutbox.tests.connection;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestDatabase;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The outbox's read timeout passes through the server's wrapper, and does not stay in its pool of one connection. */
@ArquillianTest
@NullMarked
@SuppressWarnings("NullAway.Init") // The container injects the fields.
class BorrowedConnectionIT {

    @Resource(lookup = "java:comp/env/jdbc/outbox-single")
    DataSource pool;

    @Resource(lookup = "java:comp/DefaultManagedExecutorService")
    ManagedExecutorService executor;

    @Deployment
    static WebArchive war() {
        return new TestWar()
                .outbox()
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.relay", "off")
                .build();
    }

    @Test
    void theApplicationGetsTheSameConnectionWithoutATimeout() throws Exception {
        boolean postgres = TestDatabase.isPostgreSql();
        // Open Liberty changes the search path when it resets a connection's properties.
        String identity =
                postgres ? "SELECT pg_backend_pid() || current_setting('search_path')" : "SELECT CONNECTION_ID()";
        String slow = identity + (postgres ? ", pg_sleep(2)" : ", SLEEP(2)");
        List<String> before =
                borrow(pool, connection -> Sql.verbatim(connection).strings(identity));

        assertThat(borrow(new TimedSource(pool, Duration.ofSeconds(1)), Connection::getNetworkTimeout))
                .isEqualTo(1_000);

        assertThat(borrow(pool, Connection::getNetworkTimeout)).isZero();
        List<String> after = borrow(pool, connection -> Sql.verbatim(connection).strings(slow));
        assertThat(after).isEqualTo(before);
    }

    /** Uses a task of its own, since Open Liberty may keep a connection out of its pool until the request ends. */
    private <T> T borrow(DataSource source, SqlRunner.ConnectionWork<T> work) throws Exception {
        return executor.submit(() -> SqlRunner.withConnection(source, work)).get();
    }
}
