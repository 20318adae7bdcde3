package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class PostgreSqlOperationsIT extends BulkContract {

    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.startPooled();
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Override
    DataSource dataSource() {
        return postgres.owner();
    }

    @Override
    DataSource ofOperators() {
        return postgres.as("outbox_operator");
    }

    /** The bean works through the relay's data source. */
    @Test
    void aRelaysUserWithTheRoleOfOperatorsMayDoWhatTheyDo() throws SQLException {
        Event event = tables.quarantined(Event.of("a", 1), "x", "x");
        assertThatThrownBy(() -> as("outbox_relay").republish(event.id(), WHY))
                .isInstanceOf(OutboxStoreException.class)
                .hasMessageContaining("roles.sql");
        assertThat(as("outbox_relay", "outbox_operator")
                        .repair(event.id(), Repair.tombstone(), WHY)
                        .done())
                .isTrue();
        assertThat(as("outbox_relay", "outbox_operator")
                        .republish(event.id(), WHY)
                        .done())
                .isTrue();
    }

    private static OutboxOperations as(String... roles) {
        DataSource relay = postgres.as(roles);
        return new OperationsDatabase(relay, new Schema(relay, Schema.Mode.VALIDATE, TableNames.DEFAULT)).as("alice");
    }

    @Override
    String waitingSessions() {
        return "SELECT COUNT(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
    }
}
