package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.operations.LongQueueContract.A;
import static org.eeoutbox.jpa.operations.LongQueueContract.WHY;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What enters and leaves the history on PostgreSQL, with the production roles. */
@Tag("smoke")
class PostgreSqlHistoryIT {

    private static final String TIME = "2020-01-01T00:00:00Z";

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.start();

    private OutboxTables tables;
    private Schema schema;
    private OutboxOperations eraser;

    @BeforeEach
    void install() throws SQLException {
        SERVER.reset();
        tables = new OutboxTables(SERVER.owner());
        schema = new Schema(SERVER.owner(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        eraser = new OperationsDatabase(SERVER.as("outbox_operator", "outbox_eraser"), schema).as("alice");
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox_event", "outbox_waiting"})
    void anEventThatIsUpdatedDuringItsSettlementReachesTheHistory(String table) throws SQLException {
        Event event = Event.unordered("a");
        UUID id = (table.equals("outbox_event") ? tables.pending(event) : tables.retry(event, TIME, 1)).id();

        try (Claim claim = LongQueueContract.claim(new JdbcOutboxStore(SERVER.as("outbox_relay"), schema, 8, true), 9);
                Connection other = SERVER.owner().getConnection()) {
            other.setAutoCommit(false);
            Sql.verbatim(other).execute("UPDATE " + table + " SET format = format");
            CompletableFuture<Integer> settlement =
                    CompletableFuture.supplyAsync(() -> claim.settle(Outcome.published(claim.events())));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !tables.rows("SELECT pid FROM pg_locks WHERE NOT granted")
                            .isEmpty());
            other.commit();
            assertThat(settlement.join()).isOne();
        }

        assertThat(tables.rows("SELECT id FROM " + table)).isEmpty();
        assertThat(tables.rows("SELECT id FROM outbox_published")).containsExactly(id.toString());
    }

    @Test
    void anAggregateIsErasedFromDetachedHistoryOnceThatIsAllowed() throws SQLException {
        tables.published(Event.of("a", 1), TIME);
        tables.published(Event.of("b", 1), TIME);
        replaceDefaultPartition();
        tables.published(Event.of("a", 2), TIME);

        assertThat(eraser.erase(A, false, WHY.asDryRun()).done()).isFalse();
        assertThat(eraser.erase(A, false, WHY).done()).isFalse();
        assertThat(tables.rows("SELECT id FROM outbox_published")).isEmpty();
        follow(eraser.erase(A, false, WHY));

        assertThat(eraser.erase(A, false, WHY))
                .isEqualTo(new Erasure(true, "The aggregate is erased.", Map.of("outbox_published_before", 1L)));
        assertThat(detached()).containsExactly("b");
    }

    @Test
    void anEventAndItsParkedCopyAreErasedFromDetachedHistory() throws SQLException {
        UUID id = tables.published(Event.of("a", 1), TIME).id();
        tables.published(Event.of("copy", 1), TIME);
        tables.published(Event.of("b", 1), TIME);
        tables.execute("INSERT INTO outbox_channel (channel, shards) VALUES ('orders@billing', 8)");
        tables.update(
                "UPDATE outbox_published SET channel = 'orders@billing', headers = ? WHERE aggregateid = 'copy'",
                Headers.toColumn(Map.of("ce.id", id.toString())));
        replaceDefaultPartition();

        follow(eraser.erase(id, WHY));

        assertThat(eraser.erase(id, WHY).done()).isTrue();
        assertThat(detached()).containsExactly("b");
    }

    /** Runs the statement that an incomplete erasure asks for. */
    private static void follow(Erasure erasure) {
        assertThat(erasure.done()).isFalse();
        assertThat(erasure.explanation())
                .startsWith("The erasure is incomplete")
                .contains("GRANT");
        execute(
                SERVER.owner(),
                erasure.explanation().substring(erasure.explanation().indexOf("GRANT")));
    }

    private List<String> detached() throws SQLException {
        return tables.rows("SELECT aggregateid FROM outbox_published_before");
    }

    /** The script in the manual of b98b54c4. */
    private static void replaceDefaultPartition() {
        execute(SERVER.owner(), """
                ALTER TABLE outbox_published DETACH PARTITION outbox_published_default;
                ALTER TABLE outbox_published_default RENAME TO outbox_published_before;
                ALTER INDEX outbox_published_default_at RENAME TO outbox_published_before_at;
                CREATE TABLE outbox_published_default PARTITION OF outbox_published DEFAULT;
                ALTER TABLE outbox_published_default REPLICA IDENTITY FULL;
                CREATE INDEX outbox_published_default_at ON outbox_published_default (published_at);
                CREATE INDEX ON outbox_published_default (id);
                CREATE INDEX ON outbox_published_default (aggregateid text_pattern_ops, position);
                GRANT SELECT, DELETE ON outbox_published_default TO outbox_relay""");
    }
}
