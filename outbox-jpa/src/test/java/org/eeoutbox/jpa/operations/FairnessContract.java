package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.api.Test;

/** Events behind the backlog of busy aggregates are published early, and never before their predecessors. */
abstract class FairnessContract extends RepairInFlightContract {

    private final Map<String, Long> sequences = new HashMap<>();
    private final List<Event> skipped = new ArrayList<>();
    private final List<String> statements = new ArrayList<>();

    @Test
    void eightyAggregatesOvertakeABusyOneAndTheNextPassWaits() throws SQLException {
        OutboxStore relay = recordingRelay();
        fire(20_000, i -> "busy");
        fire(80, i -> "other" + i);
        publish(relay, 2, 1_000);
        assertThat(publishedOf("other")).isEqualTo(80);
        assertPublished("busy", 1_920);

        fire(1, i -> "newcomer");
        publish(relay, 3, 1_000);
        assertThat(scans()).isEqualTo(1);
        publish(relay, 3, 1_000);
        assertPublished("newcomer", 1);
        assertThat(scans()).isEqualTo(3);
    }

    @Test
    void aNewcomerOvertakesTwentyBusyAggregatesWithItsPredecessorThatCommittedLate() throws SQLException {
        OutboxStore relay = recordingRelay();
        try (Connection late = owner().getConnection()) {
            late.setAutoCommit(false);
            fire(3_000, i -> "busy" + i % 20);
            fire(late, 1, i -> "late");
            fire(100, i -> "busy" + i % 20);
            publish(relay, 6, 250);
            assertThat(scans()).isEqualTo(1);
            fire(late, 1, i -> "late");
            late.commit();
        }
        publish(relay, 3, 250);
        assertPublished("late", 2);
        assertThat(scans()).isEqualTo(3);
    }

    @Test
    void aSecondBusyAggregateHidesNobodyAndTheLimitsHold() throws SQLException {
        OutboxStore relay = recordingRelay();
        fire(1_500, i -> "busy");
        fire(500, i -> "second");
        fire(1, i -> "other");
        publish(relay, 1, 1_000);
        for (Limits limits : List.of(limits(100, 1_000_000), limits(1_000, 1_000), limits(100, 1_000))) {
            assertThat(ackAll(relay.claim(SHARD, limits).orElseThrow())).isEqualTo(100);
        }
        assertPublished("busy", 1_199);
        assertPublished("second", 100);
        assertPublished("other", 1);
    }

    @Test
    void aBlockedAggregateOvertakesNothingWhenItsEventsReturn() throws SQLException {
        OutboxStore relay = recordingRelay();
        fire(1_500, i -> "busy");
        Event poison = queue("a", 3);
        tables.pending(Event.of("a", 4));
        fire(1, i -> "other");
        publish(relay, 1, 1_000);
        publish(relay, 1, 100);
        assertPublished("other", 1);
        operations.discard(poison.id(), WHY);
        publish(relay, 5, 100);
        assertPublished("a", 4, 1L);
    }

    /** Its second event is parked and returns to outbox_event, while the third stays there all the time. */
    @Test
    void anAggregateThatIsBlockedAfterTheScanOvertakesNothingWhenItsEventsReturn() throws SQLException {
        OutboxStore relay = recordingRelay();
        fire(1_500, i -> "busy");
        fire(4, i -> "a");
        publish(relay, 1, 1_000);
        Claim claim = claim(relay, 2);
        Claimed first = claim.events().get(1);
        assertThat(first.event().message().aggregateId()).isEqualTo("a");
        claim.settle(new Outcome(ack(claim.events().subList(0, 1)), List.of(retry(first))));
        publish(relay, 2, 2);

        operations.release(A, WHY);
        publish(relay, 5, 2);
        drain();
        assertPublished("a", 4);
    }

    @Test
    void anEventDoesNotOvertakeAPredecessorThatCommittedLateBelowTheScan() throws SQLException {
        OutboxStore relay = recordingRelay();
        try (Connection late = owner().getConnection()) {
            late.setAutoCommit(false);
            fire(late, 30, i -> "filler" + i);
            fire(late, 1, i -> "late");
            fire(1_500, i -> "busy");
            publish(relay, 1, 1_000);
            late.commit();
        }
        fire(1, i -> "late");
        publish(relay, 5, 10);
        assertThat(scans()).isEqualTo(1);
        drain();
        assertPublished("late", 2);
    }

    @Test
    void aBacklogOfManyAggregatesIsNotScanned() throws SQLException {
        OutboxStore relay = recordingRelay();
        fire(2_000, i -> "a" + i % 125);
        publish(relay, 1, 250);
        int perClaim = statements.size();
        assertThat(perClaim).isBetween(2, 3);
        publish(relay, 7, 250);
        assertThat(statements).hasSize(8 * perClaim);
        assertThat(scans()).isZero();
    }

    @Test
    void orderSurvivesRandomFailuresLateAcksAndASecondRelay() throws SQLException {
        Random random = new Random(Long.getLong("outbox.tests.seed", 1));
        OutboxStore first = recordingRelay();
        OutboxStore second = recordingRelay();
        IntFunction<String> mix = i -> random.nextInt(20) == 0 ? "other" + random.nextInt(30) : "busy";
        fire(3_000, mix);
        boolean overtook = false;
        for (int round = 0; count("outbox_event") + count("outbox_waiting") > 0; round++) {
            assertThat(round).isLessThan(200);
            fire(round < 20 ? 50 : 0, mix);
            OutboxStore relay = random.nextInt(4) == 0 ? second : first;
            Claim claim = claim(relay, 2 + random.nextInt(300));
            Outcome outcome = randomOutcome(claim, random);
            overtook |= outcome.published().stream().anyMatch(e -> e.event().position() > published.size() + 1_000);
            boolean late = random.nextInt(4) == 0;
            claim.settle(late ? Outcome.NONE : outcome);
            relay.settle(SHARD, late ? outcome : Outcome.NONE);
            if (round % 3 == 0) {
                tables.execute("UPDATE outbox_waiting SET available_at = CURRENT_TIMESTAMP WHERE reason = 'retry'");
            }
        }
        assertThat(overtook).isTrue();
        sequences.forEach((aggregate, last) -> assertPublished(
                aggregate,
                last,
                skipped.stream()
                        .filter(event -> event.aggregateId().equals(aggregate))
                        .map(Event::sequence)
                        .toArray(Long[]::new)));
    }

    /** Acks a prefix of each aggregate; the next event stays unsent, is retried or is skipped. */
    private Outcome randomOutcome(Claim claim, Random random) {
        List<Claimed> acked = new ArrayList<>();
        List<Failed> failed = new ArrayList<>();
        Set<String> stopped = new HashSet<>();
        for (Claimed claimed : claim.events()) {
            OutboxEvent event = claimed.event();
            String aggregate = event.message().aggregateId();
            if (stopped.contains(aggregate)) {
                continue;
            }
            if (aggregate.equals("busy") || random.nextInt(4) > 0) {
                acked.add(claimed);
                continue;
            }
            stopped.add(aggregate);
            if (random.nextBoolean()) {
                failed.add(retry(claimed));
            } else if (random.nextBoolean()) {
                failed.add(new Failed(claimed, true, "kind", "error", Optional.empty(), false));
                skipped.add(Event.of(aggregate, event.sequence().orElseThrow()));
            }
        }
        return new Outcome(ack(acked), failed);
    }

    private void fire(int events, IntFunction<String> aggregate) throws SQLException {
        try (Connection writer = owner().getConnection()) {
            fire(writer, events, aggregate);
        }
    }

    private void fire(Connection writer, int events, IntFunction<String> aggregate) throws SQLException {
        tables.pending(
                writer,
                IntStream.range(0, events)
                        .mapToObj(aggregate)
                        .map(id -> Event.of(id, sequences.merge(id, 1L, Long::sum)))
                        .toList());
    }

    private void publish(OutboxStore relay, int claims, int rows) {
        for (int i = 0; i < claims; i++) {
            ackAll(claim(relay, rows));
        }
    }

    private static Limits limits(int rows, long bytes) {
        return new Limits(rows, bytes, Duration.ofMinutes(10));
    }

    private long publishedOf(String prefix) {
        return published.stream()
                .filter(event -> event.message().aggregateId().startsWith(prefix))
                .count();
    }

    private long scans() {
        return statements.stream()
                .filter(text -> text.contains("position DESC"))
                .count();
    }

    /** Records its statements on outbox_event. */
    private OutboxStore recordingRelay() {
        DataSource database = as("outbox_relay");
        DataSource recording = proxy(DataSource.class, (source, getConnection, none) -> {
            Connection connection = database.getConnection();
            return proxy(Connection.class, (handle, method, arguments) -> {
                if (method.getName().equals("prepareStatement")
                        && arguments[0].toString().matches(".*FROM \\S*outbox_event.*")) {
                    statements.add(arguments[0].toString());
                }
                return method.invoke(connection, arguments);
            });
        });
        return new JdbcOutboxStore(recording, schema, 8, false);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
