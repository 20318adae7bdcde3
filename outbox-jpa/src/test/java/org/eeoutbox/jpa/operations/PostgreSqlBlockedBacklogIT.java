package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.jpa.operations.LongQueueContract.A;
import static org.eeoutbox.jpa.operations.LongQueueContract.WHY;

import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.api.Test;

/** 300,000 events behind a quarantined one, on a server that ends every transaction after two seconds. */
class PostgreSqlBlockedBacklogIT {

    private static final long LAST = 300_001;

    private final Map<String, Long> published = new HashMap<>();

    @Test
    void republishReleasesAllInOrderWhileUnrelatedEventsFlowAndEraseRemovesThem() throws Exception {
        try (Postgres postgres = Postgres.startNonDurable()) {
            OutboxTables tables = new OutboxTables(postgres.dataSource());
            Event poison = tables.quarantined(Event.of("a", 1), "kind", "error");
            tables.block(poison, 0, true);
            tables.execute("INSERT INTO outbox_waiting (channel, shard, position, id, aggregatetype, aggregateid, type,"
                    + " schema_version, sequence, content_type, payload, occurred_at, reason)"
                    + " SELECT channel, shard, n, gen_random_uuid(), aggregatetype, aggregateid, type, 1, n, content_type,"
                    + " CAST(repeat('x', 200) AS bytea), occurred_at, 'blocked'"
                    + " FROM outbox_quarantine, generate_series(2, " + LAST + ") n");
            DataSource limited =
                    postgres.dataSource("postgres", "postgres", Map.of("options", "-c transaction_timeout=2s"));
            Schema schema = new Schema(limited, Schema.Mode.VALIDATE, TableNames.DEFAULT);
            OutboxOperations operations = new OperationsDatabase(limited, schema).as("alice");
            OutboxStore relay = new JdbcOutboxStore(limited, schema, 8, true).forOneThread();

            assertThat(operations.skip(A, poison.id(), WHY.asDryRun()).done()).isTrue();
            assertThat(operations.republish(poison.id(), WHY).done()).isTrue();
            for (long unrelated = 1; unrelated <= 20; unrelated++) {
                tables.pending(Event.of("b", unrelated));
                tables.execute("UPDATE outbox_event SET position = position + " + LAST);
                step(relay);
                assertThat(published).containsEntry("b", unrelated);
            }
            while (published.get("a") < LAST) {
                step(relay);
            }
            relay.rest();
            assertThat(tables.rows("SELECT id FROM outbox_waiting UNION ALL SELECT event_id FROM outbox_blocked"))
                    .isEmpty();

            assertThat(operations.erase(A, false, WHY).rows()).containsEntry("outbox_published", LAST);
        }
    }

    private void step(OutboxStore relay) {
        Claim claim = LongQueueContract.claim(relay, 1_000);
        for (Claimed claimed : claim.events()) {
            long expected = published.merge(claimed.event().message().aggregateId(), 1L, Long::sum);
            assertThat(claimed.event().sequence()).hasValue(expected);
        }
        assertThat(claim.settle(Outcome.published(claim.events()))).isPositive();
    }
}
