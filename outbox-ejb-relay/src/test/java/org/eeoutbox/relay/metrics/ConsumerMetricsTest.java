package org.eeoutbox.relay.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.relay.consumer.Call;
import org.junit.jupiter.api.Test;

class ConsumerMetricsTest {

    private final Map<Metric, List<Long>> recorded = new HashMap<>();
    private final Map<Metric, DoubleSupplier> gauges = new HashMap<>();
    private final List<SlowCall> slow = new ArrayList<>();
    private final AtomicLong now = new AtomicLong();
    private final ConsumerMetrics metrics = new ConsumerMetrics(
            new Meter() {
                @Override
                public String name() {
                    return "test";
                }

                @Override
                public LongConsumer recorder(Metric metric, String... values) {
                    return recorded.computeIfAbsent(metric, key -> new ArrayList<>())::add;
                }

                @Override
                public void gauge(Metric metric, DoubleSupplier value, String... values) {
                    gauges.put(metric, value);
                }

                @Override
                public void close() {}
            },
            Map.of("orders", List.of("billing")),
            () -> slow,
            now::get,
            () -> Instant.EPOCH.plusSeconds(3));

    private final CallOutcome outcome = new CallOutcome(null);

    private void call(Throwable failure) {
        call(Map.of("time", Instant.EPOCH.toString()), failure);
    }

    private void call(Map<String, String> attributes, Throwable failure) {
        Envelope event = new Envelope(EventMetadata.of(attributes, Map.of()), null);
        var ending = metrics.started(
                new Call("orders", "billing", "Billing.on", event, outcome, tenant -> Optional.empty()));
        now.addAndGet(7);
        ending.ended(failure);
    }

    @Test
    void everyCallIsTimedAndASuccessfulOneGivesTheLag() {
        call(new IOException());
        assertThat(metrics.failedChannel("billing")).contains("orders");
        call(null);

        assertThat(metrics.failedChannel("billing")).isEmpty();
        assertThat(recorded)
                .isEqualTo(Map.of(
                        Metric.CALL_TIME, List.of(7L, 7L),
                        Metric.CONSUMER_LAG, List.of(3_000_000_000L),
                        Metric.RETIRED, List.of()));
    }

    @Test
    void aRetiredTenantsEventsAreCounted() {
        metrics.dropped("orders");
        metrics.dropped("orders");

        assertThat(recorded).containsEntry(Metric.RETIRED, List.of(1L, 1L));
    }

    @Test
    void aCallOfABatchGivesItsLagWithTheCommit() {
        List<Runnable> afterCommit = new ArrayList<>();
        outcome.join((SharedTransaction) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {SharedTransaction.class},
                (self, method, arguments) -> afterCommit.add((Runnable) arguments[0])));
        call(null);
        assertThat(recorded.getOrDefault(Metric.CONSUMER_LAG, List.of())).isEmpty();

        afterCommit.forEach(Runnable::run);

        assertThat(recorded).containsEntry(Metric.CONSUMER_LAG, List.of(3_000_000_000L));
    }

    @Test
    void aScheduledEventLagsFromItsDueTime() {
        for (String due : List.of(Instant.EPOCH.plusSeconds(2).toString(), "not a time")) {
            call(Map.of("time", Instant.EPOCH.toString(), "schemaversion", "1", "availableat", due), null);
        }

        assertThat(recorded.get(Metric.CONSUMER_LAG)).containsExactly(1_000_000_000L);
    }

    @Test
    void anEventThatWasFiredAfterItsDueTimeLagsFromItsFiring() {
        String fired = Instant.EPOCH.plusSeconds(2).toString();

        call(Map.of("time", fired, "schemaversion", "1", "availableat", Instant.EPOCH.toString()), null);

        assertThat(recorded.get(Metric.CONSUMER_LAG)).containsExactly(1_000_000_000L);
    }

    @Test
    void aSlowCallCountsAsFailingAfterAMinute() {
        slow.add(new SlowCall("orders", "billing", "Billing.on", "1", Duration.ofSeconds(59)));
        assertThat(gauges.get(Metric.SLOW_CALLS).getAsDouble()).isOne();
        assertThat(metrics.hangs("billing")).isFalse();

        slow.add(new SlowCall("orders", "billing", "Billing.on", "2", Duration.ofSeconds(60)));
        assertThat(metrics.hangs("billing")).isTrue();
    }
}
