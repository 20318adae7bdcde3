package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.log;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(
        beans = SickConsumers.class,
        config = {SickConsumers.CHANNELS, "outbox.relay.backlog-share=25%"})
@Tag("full")
class BacklogShareTest extends SickConsumerCase {

    @Test
    void onADatabaseWithoutCountersTheStartNamesMaxRate() {
        nodes.start();

        assertThat(log("OUTBOX-208")).singleElement().asString().contains("PostgreSQL", "max-rate");
        List<String> some = aggregates("a", 3);
        fire("orders", some, 1);
        assertDrained(some, 1);
    }

    @Test
    void theConsumersCommitsAreNotTakenForAnotherClients() {
        AtomicInteger readings = new AtomicInteger();
        nodes.tables = store -> new Counted(store, () -> {
            readings.incrementAndGet();
            return SickConsumers.CALLS.size() * 2L;
        });
        List<String> backlog = aggregates("a", 2_000);
        fire("orders", backlog, 1);

        nodes.start();

        Nodes.eventually().until(() -> outbox.pending().isEmpty());
        assertThat(SickConsumers.shipped()).hasSize(backlog.size());
        assertThat(readings).hasPositiveValue();
        assertThat(log("OUTBOX-207")).isEmpty();
    }

    /** Tables whose database reports its transactions. */
    private record Counted(OutboxStore tables, LongSupplier transactions) implements OutboxStore {
        @Override
        public Optional<Counters> counters() {
            return Optional.of(new Counters(transactions.getAsLong(), 0));
        }

        @Override
        public void open(Set<String> channels) {
            tables.open(channels);
        }

        @Override
        public Set<ShardId> pending(Set<String> channels) {
            return tables.pending(channels);
        }

        @Override
        public Optional<Claim> claim(ShardId shard, Limits limits) {
            return tables.claim(shard, limits);
        }

        @Override
        public int settle(ShardId shard, Outcome outcome) {
            return tables.settle(shard, outcome);
        }
    }
}
