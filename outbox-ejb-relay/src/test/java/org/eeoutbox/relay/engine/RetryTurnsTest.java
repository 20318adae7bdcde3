package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order in which a claim's events reach a consumer. F is a retry that fails, S one that succeeds, and f and n are new events. */
class RetryTurnsTest extends RelayFixture {

    private static final SendResult FAILED =
            new Decided(Decided.Kind.ATTEMPT, "billing", new IOException(), Optional.of(Duration.ofHours(1)));

    @ParameterizedTest
    @CsvSource({"FFFnnnn, 2, nFnFnFn", "SSSffff, 3, ffSffSS", "FFnn, 9, nnFF", "nnSS, 1, SSnn"})
    void theDestinationChoosesBetweenRetriesAndNewEvents(String stored, int retryEvery, String called) {
        assertThat(deliver(stored, retryEvery)).isEqualTo(called);
    }

    private String deliver(String kinds, int retryEvery) {
        for (int i = 0; i < kinds.length(); i++) {
            char kind = kinds.charAt(i);
            if (Character.isUpperCase(kind)) {
                store.appendRetry(SHARD, String.valueOf(kind));
            } else {
                store.append(SHARD, String.valueOf(kind), false);
            }
        }
        OneAtATime consumer = new OneAtATime(retryEvery);
        Relay relay = relay(consumer, CONFIG, consumer);
        relay.start();
        beatUntil(relay, () -> consumer.calls.size() == kinds.length());
        return String.join("", consumer.calls);
    }

    /** Takes the next event only when the relay has seen the last one's result. */
    private static final class OneAtATime implements BrokerDestination, RelayListener {
        final List<String> calls = new CopyOnWriteArrayList<>();
        private final AtomicInteger results = new AtomicInteger();
        private final int retryEvery;

        OneAtATime(int retryEvery) {
            this.retryEvery = retryEvery;
        }

        @Override
        public boolean wantsRetry() {
            return (calls.size() + 1) % retryEvery == 0;
        }

        @Override
        public Sends open(Supplier<List<List<Claimed>>> chains) {
            return (row, result) -> {
                String kind = row.event().message().aggregateId();
                calls.add(kind);
                result.accept(kind.equalsIgnoreCase("f") ? FAILED : SendResult.ACKED);
            };
        }

        @Override
        public CompletionStage<Void> publish(OutboxEvent event) {
            throw new AssertionError("The relay sends through open().");
        }

        @Override
        public int capacity() {
            return 1 + results.get() - calls.size();
        }

        @Override
        public void acked(OutboxEvent event, long nanos) {
            results.incrementAndGet();
        }

        @Override
        public void consumerFailed(OutboxEvent event, Throwable cause) {
            results.incrementAndGet();
        }
    }
}
