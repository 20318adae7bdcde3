package org.eeoutbox.jpa.sequence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.operations.OutboxOperations;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@Tag("guard")
class PostgreSqlSequenceIT extends SequenceContract {

    @AutoClose
    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.start();
    }

    @Override
    DataSource emptyDatabase() throws SQLException {
        DataSource source = postgres.owner();
        try (Connection connection = source.getConnection()) {
            Sql.verbatim(connection)
                    .execute(
                            "DROP SCHEMA public CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO PUBLIC");
        }
        return source;
    }

    @Override
    DataSource as(String role) {
        return postgres.as(role);
    }

    @Override
    String waitingCapture() {
        return "SELECT 1 FROM pg_locks WHERE NOT granted";
    }

    @Test
    void counterUpdatesStayHeapOnly() throws SQLException {
        producer.fire("a");
        sweep();
        sql.connection().setAutoCommit(false);
        producer.fire(sql.connection(), "a");
        assertThat(sql.strings("SELECT pg_stat_get_xact_tuples_hot_updated(to_regclass('outbox_aggregate'))"))
                .containsExactly("1");
    }

    @Test
    void withTheGrantsOfVersionTwoOnlyTheNewFeaturesFail() throws SQLException {
        OutboxOperations operations = producer.operations(as("outbox_operator"));
        Sql.verbatim(sql.connection())
                .execute("REVOKE ALL ON outbox_aggregate FROM outbox_relay;"
                        + " REVOKE UPDATE ON outbox_schema FROM outbox_operator");
        assertThat(producer.publish("a")).hasSize(1);
        assertThatThrownBy(this::sweep).hasMessageContaining("roles.sql");
        assertThatThrownBy(() -> operations.restartSequences(Producer.INTENT)).hasMessageContaining("roles.sql");
    }

    @Test
    void aLateStartEndsWithTheHundredThousandthCounter() throws SQLException {
        ageTables(Duration.ZERO);
        sql.update("INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence)"
                + " SELECT 'orders', 'order', n, 1 FROM generate_series(1, 99999) n");
        // Marking all counters would only take time.
        retention.stopWhen(() -> assertDoesNotThrow(() -> SequenceFloor.START.read(sql)) > 0);
        sweep();
        assertThat(producer.publish("last").get(0).sequence()).hasValue(1);

        sweep();
        assertThat(producer.publish("next").get(0).sequence()).hasValue(1_000_000_000_000_001L);
    }
}
