package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.broker.SendAbortedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The engine with a publisher that takes several events of an aggregate at once. */
class RelayPipelineTest extends RelayFixture {

    private final Broker broker = new Broker();
    private final List<List<OutboxEvent>> lists = new CopyOnWriteArrayList<>();

    private class Pipelining implements BrokerDestination {
        @Override
        public boolean pipelines() {
            return true;
        }

        @Override
        public CompletionStage<Void> publish(OutboxEvent event) {
            return broker.publish(event);
        }

        @Override
        public List<CompletionStage<Void>> publishAll(List<OutboxEvent> all) {
            List<CompletionStage<Void>> results =
                    all.stream().map(broker::publish).toList();
            lists.add(all);
            return results;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void onlyTheAckedPrefixIsSettledInWhateverOrderResultsArrive(long seed) {
        Random random = new Random(seed);
        List<OutboxEvent> all = append(30);
        int bad = random.nextInt(29);
        Relay relay = inFlight(CONFIG, all);

        List<OutboxEvent> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        for (OutboxEvent event : shuffled) {
            if (event.equals(all.get(bad))) {
                broker.refuse(event, Trouble.PERMANENT);
            } else {
                broker.confirm(event);
            }
        }

        beatUntil(relay, () -> store.waiting().size() == 29 - bad);
        assertThat(store.quarantine()).containsOnlyKeys(all.get(bad).id());
        assertThat(events.count("acked ") - events.count("acked too late")).isEqualTo(bad);
        assertThat(broker.handedOver()).isEqualTo(all);
    }

    @Test
    void abortedEventsAreNotBlamedAndGoOneByOneBeforePipeliningResumes() {
        List<OutboxEvent> all = append(3);
        Relay relay = inFlight(CONFIG, all);
        broker.behaviour = Broker::confirm;

        all.stream()
                .map(broker::take)
                .toList()
                .forEach(result -> result.completeExceptionally(new SendAbortedException()));

        eventually().until(store::isEmpty);
        assertThat(broker.arrived()).isEqualTo(all);
        assertThat(events.lines()).noneMatch(line -> line.matches("(failed|postponed|paused).*"));
        List<OutboxEvent> later = append(1);
        drained(List.of(relay));
        assertThat(lists).containsExactly(all, later);
    }

    @Test
    void aTimeoutFailsTheFirstEventAndAbortsItsSuccessors() {
        List<OutboxEvent> all = append(3);
        Relay relay = inFlight(CONFIG, all);
        broker.behaviour = Broker::confirm;

        pass(CONFIG.sendTimeout(), relay);

        drained(List.of(relay));
        assertThat(events.lines())
                .filteredOn(line -> line.startsWith("failed"))
                .containsExactly("failed 1 TimeoutException");
        assertThat(broker.arrived()).isEqualTo(all);
    }

    @Test
    void acksAfterTheClaimCauseNoDuplicatesAndNewEventsWaitForThem() {
        List<OutboxEvent> all = new ArrayList<>(append(3));
        Relay relay = inFlight(config(500, CONFIG.maxHold(), Duration.ofDays(365)), all);
        all.addAll(append(1));
        OutboxEvent other = store.append(SHARD, "b");
        beatUntil(relay, () -> {
            pass(CONFIG.maxHold(), relay);
            return broker.handedOver().contains(other);
        });
        assertThat(broker.handedOver()).doesNotContain(all.get(3));

        beatUntil(relay, () -> {
            broker.confirmAll();
            return store.isEmpty();
        });
        assertThat(broker.handedOver()).containsExactly(all.get(0), all.get(1), all.get(2), other, all.get(3));
    }

    @Test
    void anExceptionForTheWholeListCostsNoEventAnAttempt() {
        List<OutboxEvent> all = append(3);
        broker.behaviour = Broker::confirm;
        BrokerDestination throwing = new Pipelining() {
            @Override
            public List<CompletionStage<Void>> publishAll(List<OutboxEvent> list) {
                throw new BrokerException(Trouble.PERMANENT);
            }
        };

        drained(List.of(started(throwing, CONFIG)));

        assertThat(broker.arrived()).isEqualTo(all);
        assertThat(store.quarantine()).isEmpty();
    }

    @Test
    void theAckedPrefixIsWrittenWhileTheRestIsInFlight() {
        List<OutboxEvent> all = append(400);
        Relay relay = inFlight(CONFIG, all);

        all.subList(Batch.MIN_AHEAD + 1, 400).forEach(broker::confirm);
        all.subList(0, Batch.MIN_AHEAD).forEach(broker::confirm);

        eventually().until(() -> !store.settledAhead().isEmpty());
        assertThat(store.settledAhead()).isEqualTo(all.subList(0, Batch.MIN_AHEAD));
        broker.confirmAll();
        drained(List.of(relay));
        assertThat(broker.handedOver()).isEqualTo(all);
        assertThat(store.settledMoreThanOnce()).isFalse();
    }

    @Test
    void acksAreSettledLateIfWritingThemAheadFails() {
        store.failing = "settle ahead"::equals;
        List<OutboxEvent> all = append(400);
        Relay relay = inFlight(CONFIG, all);

        all.subList(0, 200).forEach(broker::confirm);
        beatUntil(relay, () -> store.size() == 200);
        broker.confirmAll();

        drained(List.of(relay));
        assertThat(store.calls("settle ahead")).isOne();
        assertThat(broker.handedOver()).isEqualTo(all);
    }

    private List<OutboxEvent> append(int count) {
        return Stream.generate(() -> store.append(SHARD, "a")).limit(count).toList();
    }

    private Relay inFlight(RelayConfig config, List<OutboxEvent> expected) {
        Relay relay = started(new Pipelining(), config);
        beatUntil(relay, () -> !lists.isEmpty());
        assertThat(lists).containsExactly(expected);
        return relay;
    }

    /** With the default limits. A leaderless partition acks nothing until the send timeout. */
    @Test
    void largeEventsThatAreNeverAckedDoNotFillTheWorker() {
        Broker kafka = new Broker();
        kafka.behaviour = (self, event) -> {
            if (!event.message().aggregateId().startsWith("dead")) {
                self.confirm(event);
            }
        };
        BrokerDestination pipelining = new BrokerDestination() {
            @Override
            public CompletionStage<Void> publish(OutboxEvent event) {
                return kafka.publish(event);
            }

            @Override
            public boolean pipelines() {
                return true;
            }

            @Override
            public List<CompletionStage<Void>> publishAll(List<OutboxEvent> all) {
                return all.stream().map(kafka::publish).toList();
            }
        };
        Relay relay = started(
                pipelining,
                new RelayConfig(
                        1000,
                        8 << 20,
                        Duration.ofSeconds(5),
                        Duration.ofDays(1),
                        CONFIG.minDelay(),
                        CONFIG.maxDelay(),
                        1,
                        CONFIG.retry(),
                        Map.of()));
        String payload = "x".repeat(500_000);
        for (int shard = 0; shard < 2; shard++) {
            String dead = "dead" + shard;
            for (int sequence = 1; sequence <= 20; sequence++) {
                store.append(new ShardId(CHANNEL, shard), dead, sequence, payload);
            }
            beatUntil(
                    relay,
                    () -> kafka.handedOver().stream()
                            .anyMatch(event -> event.message().aggregateId().equals(dead)));
        }
        for (int sequence = 1; sequence <= 20; sequence++) {
            store.append(new ShardId(CHANNEL, 5), "healthy", sequence, payload);
        }

        beatUntil(relay, () -> kafka.arrived().size() == 20);
        assertThat(kafka.firstArrivalsInOrder()).isTrue();
    }
}
