package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;

/**
 * A seeded run on one shard: two pipelining relays, late and lost answers, failures, operators, sequence floors and two busy
 * aggregates. The consumer deduplicates, and accepts neither a gap nor an inversion. No step depends on the time.
 */
final class RandomRun {

    private static final ShardId SHARD = new ShardId("orders", OutboxTables.SHARD);
    private static final Intent WHY = Intent.because("test");
    private static final List<Integer> CLAIM_SIZES = List.of(2, 4, 4, 10, 10, 40);
    private static final List<Optional<Duration>> RETRIES = List.of(Optional.of(Duration.ofHours(1)), Optional.empty());
    private static final long FLOOR = 1_000_000_000_000_000L;
    private static final long SECOND = 1_000_000;

    /** The outstanding answers for one aggregate: acks for a prefix, and perhaps a nack. */
    private record Answers(Deque<Claimed> acks, Deque<Failed> nack) {

        void moveTo(List<Claimed> acked, List<Failed> failed, int most) {
            for (int i = 0; i < most && !isEmpty(); i++) {
                if (acks.isEmpty()) {
                    failed.add(nack.remove());
                } else {
                    acked.add(acks.remove());
                }
            }
        }

        boolean isEmpty() {
            return acks.isEmpty() && nack.isEmpty();
        }
    }

    private record Relay(OutboxStore store, Map<String, Answers> outstanding) {}

    private final Random random;
    private final boolean holds;
    private final DataSource database;
    private final OutboxTables tables;
    private final OutboxOperations operations;
    private final List<Relay> relays = new ArrayList<>();
    private final Map<String, Long> lastFired = new HashMap<>();
    private final Map<String, Long> lastConsumed = new HashMap<>();
    private final Set<UUID> inbox = new HashSet<>();

    /** As "aggregate sequence": what was fired, and neither consumed nor discarded. */
    private final Set<String> owed = new HashSet<>();

    RandomRun(DataSource database, long seed) throws SQLException {
        this.random = new Random(seed);
        this.holds = seed % 3 != 0;
        this.database = database;
        this.tables = new OutboxTables(database);
        Schema schema = new Schema(database, Schema.Mode.VALIDATE, TableNames.DEFAULT);
        this.operations = new OperationsDatabase(database, schema).as("alice");
        for (int i = 0; i < 2; i++) {
            relays.add(new Relay(new JdbcOutboxStore(database, schema, 8, false), new TreeMap<>()));
        }
    }

    void run(int steps) throws SQLException {
        fire(3_000);
        // A relay searches behind busy aggregates after it has seen 1,000 events.
        claim(relays.get(0), 1_000, 0);
        for (int step = 0; step < steps; step++) {
            Relay relay = relays.get(random.nextInt(6) == 0 ? 1 : 0);
            int action = random.nextInt(100);
            if (action < 60) {
                claim(relay, pick(CLAIM_SIZES), 0.15);
            } else if (action < 75) {
                answerLate(relay, false);
            } else if (action < 80) {
                fire(random.nextInt(300));
            } else {
                operate();
            }
        }
        relays.forEach(relay -> answerLate(relay, true));
        drain();
        tables.rows("SELECT aggregateid, sequence FROM outbox_quarantine").forEach(owed::remove);
        assertThat(owed).as("lost events").isEmpty();
    }

    private void fire(int count) throws SQLException {
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String id = random.nextInt(100) < 95 ? "busy" + random.nextInt(2) : "other" + random.nextInt(6);
            long last = lastFired.getOrDefault(id, 0L);
            long sequence = random.nextInt(1_000) == 0 ? (Math.max(last, FLOOR) / SECOND + 1) * SECOND + 1 : last + 1;
            lastFired.put(id, sequence);
            events.add(Event.of(id, sequence));
            owed.add(id + " " + sequence);
        }
        try (Connection writer = database.getConnection()) {
            tables.pending(writer, events);
        }
    }

    /** {@code trouble} is the probability of each mishap, per aggregate. */
    private void claim(Relay relay, int rows, double trouble) {
        Limits limits = new Limits(rows, 8 << 20, Duration.ofMinutes(10));
        try (Claim claim = relay.store().claim(SHARD, limits).orElseThrow()) {
            claim.settle(publish(relay, claim, trouble));
        }
    }

    private Outcome publish(Relay relay, Claim claim, double trouble) {
        Map<String, List<Claimed>> chains = new LinkedHashMap<>();
        for (Claimed each : claim.events()) {
            chains.computeIfAbsent(each.event().message().aggregateId(), id -> new ArrayList<>())
                    .add(each);
        }
        chains.keySet().removeAll(relay.outstanding().keySet());
        List<Claimed> acked = new ArrayList<>();
        List<Failed> failed = new ArrayList<>();
        chains.forEach((id, chain) -> {
            double risk = id.startsWith("busy") ? trouble / 4 : trouble;
            Answers answers = send(chain, risk);
            boolean late = random.nextDouble() < risk;
            answers.moveTo(acked, failed, late ? random.nextInt(chain.size()) : chain.size());
            // One time in ten the late answers are lost.
            if (!answers.isEmpty() && random.nextInt(10) > 0) {
                relay.outstanding().put(id, answers);
            }
        });
        return new Outcome(acked, failed);
    }

    private Answers send(List<Claimed> chain, double risk) {
        int delivered = random.nextDouble() < 2 * risk ? random.nextInt(chain.size()) : chain.size();
        Answers answers = new Answers(new ArrayDeque<>(chain.subList(0, delivered)), new ArrayDeque<>());
        answers.acks().forEach(each -> consume(each.event()));
        if (delivered < chain.size() && random.nextInt(4) > 0) {
            answers.nack().add(new Failed(chain.get(delivered), true, "kind", "error", pick(RETRIES), holds));
        }
        return answers;
    }

    private void answerLate(Relay relay, boolean all) {
        for (Answers answers : relay.outstanding().values()) {
            List<Claimed> acked = new ArrayList<>();
            List<Failed> failed = new ArrayList<>();
            int count = answers.acks().size() + 1;
            answers.moveTo(acked, failed, all || random.nextBoolean() ? count : random.nextInt(count));
            relay.store().settle(SHARD, new Outcome(acked, failed));
        }
        relay.outstanding().values().removeIf(Answers::isEmpty);
    }

    private void operate() throws SQLException {
        for (String row :
                tables.rows("SELECT aggregateid, sequence, event_id FROM outbox_blocked WHERE held ORDER BY 1")) {
            String[] columns = row.split(" ", -1);
            UUID event = UUID.fromString(columns[2]);
            int action = random.nextInt(5);
            if (action < 2) {
                operations.release(key(columns[0]), WHY);
            } else if (action == 2) {
                operations.skip(key(columns[0]), event, WHY);
            } else if (action == 3 && operations.discard(event, WHY).done()) {
                owed.remove(columns[0] + " " + columns[1]);
            }
        }
    }

    private void drain() throws SQLException {
        String unfinished = "SELECT 1 FROM outbox_shard WHERE EXISTS (SELECT 1 FROM outbox_event)"
                + " OR EXISTS (SELECT 1 FROM outbox_waiting) OR EXISTS (SELECT 1 FROM outbox_blocked WHERE held)";
        for (int round = 0; !tables.rows(unfinished).isEmpty(); round++) {
            assertThat(round).as("claims to drain the shard").isLessThan(100);
            for (String id : tables.rows("SELECT aggregateid FROM outbox_blocked WHERE held")) {
                operations.release(key(id), WHY);
            }
            claim(relays.get(0), 1_000, 0);
        }
    }

    private void consume(OutboxEvent event) {
        if (inbox.add(event.id())) {
            String id = event.message().aggregateId();
            long sequence = event.sequence().orElseThrow();
            long last = lastConsumed.getOrDefault(id, 0L);
            assertThat(sequence).as("sequence of %s", id).isGreaterThan(last);
            assertThat(event.previousSequence().orElseThrow())
                    .as("predecessor of %s %d", id, sequence)
                    .isLessThanOrEqualTo(last);
            lastConsumed.put(id, sequence);
            owed.remove(id + " " + sequence);
        }
    }

    private static AggregateKey key(String id) {
        return new AggregateKey(SHARD.channel(), "order", id);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
