package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.jpa.FirstWriterRollback;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Capture on MariaDB and MySQL. */
abstract class InnoDbWriterContract extends WriterContract {

    abstract InnoDbServer server();

    @Override
    DataSource owner() {
        return server().dataSource();
    }

    @Override
    DataSource application() {
        return server().as("outbox_application");
    }

    @Override
    void enterTenant(Connection connection) throws SQLException {
        connection.setCatalog("acme");
    }

    @Override
    String dropTenant() {
        return "DROP DATABASE IF EXISTS acme";
    }

    @Test
    void theVictimOfADeadlockOnANewCounterIsToldToRetryAndLeavesNoGap() throws Exception {
        Schema schema = deployed(application());

        RuntimeException victim = FirstWriterRollback.victim(() -> {
            String key = UUID.randomUUID().toString();
            List<RuntimeException> failures =
                    FirstWriterRollback.provoke(server(), connection -> write(connection, schema, message(key)));

            assertThat(labels(publish(relay(schema)))).containsExactly(key + ":1", key + ":2");
            return failures;
        });

        assertThat(victim)
                .isInstanceOf(OutboxCaptureException.class)
                .hasMessageContaining("Retry the whole transaction");
    }

    /** MariaDB's driver rejects {@code SET NAMES latin1}, but does not notice this variable. */
    @Test
    void anIdThatTheConnectionChangesFailsWithItsCharacterSet() throws SQLException {
        Schema schema = deployed(application());
        try (Connection connection = application().getConnection()) {
            Sql.verbatim(connection).execute("SET character_set_connection = latin1");

            assertThatThrownBy(() -> write(connection, schema, message("Иван"), message("Олег")))
                    .isInstanceOf(OutboxCaptureException.class)
                    .hasMessageContaining("latin1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "outbox_application, SELECT payload FROM outbox_event",
        "outbox_application, SELECT payload FROM outbox_published",
        "outbox_relay, DELETE FROM outbox_quarantine",
        "outbox_operator, DELETE FROM outbox_audit"
    })
    void aRoleMayNotDoTheWorkOfAnother(String role, String statement) throws SQLException {
        DataSource source = server().as(role);
        deployed(source);
        try (Connection connection = source.getConnection()) {
            assertThatThrownBy(() -> Sql.verbatim(connection).execute(statement))
                    .hasMessageContaining("command denied");
        }
    }
}
