package org.eeoutbox.tests.connection;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The outbox's read timeout passes through the server's wrapper, and does not stay in its pool of one connection. */
@ArquillianTest
@NullMarked
@SuppressWarnings("NullAway.Init") // The container injects the field.
class BorrowedConnectionIT {

    @Resource(lookup = "java:comp/env/jdbc/outbox-single")
    DataSource pool;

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
    void theApplicationGetsTheSameConnectionWithoutATimeout() throws SQLException {
        boolean postgres;
        List<String> session;
        try (Connection connection = pool.getConnection()) {
            postgres = connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
            session = Sql.verbatim(connection).strings(postgres ? "SELECT pg_backend_pid()" : "SELECT CONNECTION_ID()");
        }

        try (Connection borrowed = new TimedSource(pool, Duration.ofSeconds(1)).getConnection()) {
            assertThat(borrowed.getNetworkTimeout()).isEqualTo(1_000);
        }

        try (Connection connection = pool.getConnection()) {
            String slow = postgres ? "SELECT pg_backend_pid(), pg_sleep(2)" : "SELECT CONNECTION_ID(), SLEEP(2)";
            assertThat(connection.getNetworkTimeout()).isZero();
            assertThat(Sql.verbatim(connection).strings(slow)).isEqualTo(session);
        }
    }
}
