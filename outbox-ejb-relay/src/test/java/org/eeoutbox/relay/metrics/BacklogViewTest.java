package org.eeoutbox.relay.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.Backlog.Standing;
import org.junit.jupiter.api.Test;

class BacklogViewTest {

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger looks = new AtomicInteger();
    private Duration oldest = Duration.ofHours(1);
    private Duration took = Duration.ZERO;

    private final BacklogView view = new BacklogView(
            channels -> {
                looks.incrementAndGet();
                now.addAndGet(took.toNanos());
                return Map.of("orders", new Standing(7, Optional.of(oldest), 0, 0, 0, false));
            },
            Set.of("orders"),
            now::get);

    private Optional<Duration> lookAfter(int seconds) {
        view.of("orders");
        now.addAndGet(Duration.ofSeconds(seconds).toNanos());
        view.look();
        return view.lasting("orders").flatMap(Standing::oldestAge);
    }

    @Test
    void anEventThatDoesNotLeaveIsOld() {
        assertThat(lookAfter(0)).isEmpty();
        oldest = oldest.plusSeconds(10);
        assertThat(lookAfter(10)).contains(oldest);
    }

    @Test
    void aBacklogThatLeavesIsNot() {
        lookAfter(0);
        oldest = oldest.minusSeconds(100);
        assertThat(lookAfter(10)).isEmpty();
        assertThat(view.of("orders").flatMap(Standing::oldestAge)).contains(oldest);
    }

    @Test
    void aSlowLookIsRepeatedLessOften() {
        took = Duration.ofSeconds(2);
        lookAfter(0);
        lookAfter(30);
        assertThat(looks).hasValue(1);
        lookAfter(10);
        assertThat(looks).hasValue(2);
    }

    @Test
    void aWaitAtAConsumersRequestCountsTowardsTheAge() {
        Standing waiting = new Standing(0, Optional.empty(), 1, 1, 0, false, Optional.of(Duration.ofHours(1)));
        SimpleMeterRegistry registry = new SimpleMeterRegistry();

        new BacklogView(channels -> Map.of("orders", waiting), Set.of("orders"), now::get)
                .show(new MicrometerMeter(registry), channel -> Stream.empty(), channel -> 0);

        assertThat(registry.get("outbox.oldest.age").gauge().value()).isEqualTo(3600);
    }

    @Test
    void theFirstScrapeHasNumbers() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        view.show(new MicrometerMeter(registry), channel -> Stream.empty(), channel -> 0);
        assertThat(registry.get("outbox.backlog").gauge().value()).isEqualTo(7);
        assertThat(registry.get("outbox.quarantine").gauge().value()).isZero();
    }

    @Test
    void gaugesAddTheCountsOfAllStoresAndShowTheGreatestAge() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        view.show(
                new MicrometerMeter(registry),
                channel -> Stream.of(
                        new Standing(1, Optional.of(Duration.ofHours(2)), 2, 3, 4, true),
                        new Standing(10, Optional.empty(), 20, 30, 40, false)),
                channel -> 5);
        assertThat(registry.get("outbox.failing.events").gauge().value()).isEqualTo(5);

        assertThat(Stream.of("backlog", "oldest.age", "waiting", "blocked.aggregates", "quarantine", "channel.paused")
                        .map(name -> registry.get("outbox." + name).gauge().value()))
                .containsExactly(18.0, 7200.0, 22.0, 33.0, 44.0, 1.0);
    }

    @Test
    void aParkingChannelThatOnlyAListedStoreHasRegisteredGetsGauges() {
        Set<String> candidates = Set.of("orders@billing", "orders@shipping");
        BacklogView own = new BacklogView(tables(0, "orders"), Set.of("orders"), now::get);
        BacklogView listed = new BacklogView(tables(7, "orders@billing", "other@app"), Set.of("orders"), now::get);
        own.includeIfRegistered(candidates, own);
        listed.includeIfRegistered(candidates, own);
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        own.show(new MicrometerMeter(registry), channel -> listed.of(channel).stream(), listed::failing);

        listed.of("orders");
        listed.look();
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        own.look();

        assertThat(registry.get("outbox.quarantine").gauges())
                .map(gauge -> gauge.getId().getTag("channel") + " " + gauge.value())
                .containsExactlyInAnyOrder("orders 7.0", "orders@billing 7.0");
    }

    private static Backlog tables(int quarantined, String... registered) {
        Standing standing = new Standing(0, Optional.empty(), 0, 0, quarantined, false);
        return new Backlog() {
            @Override
            public Map<String, Standing> read(Set<String> channels) {
                return channels.stream().collect(Collectors.toMap(channel -> channel, channel -> standing));
            }

            @Override
            public Set<String> channels() {
                return Set.of(registered);
            }
        };
    }

    @Test
    void gaugesThatNobodyScrapesAreRefreshedOnceAMinute() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        view.show(new MicrometerMeter(registry), channel -> Stream.empty(), channel -> 0);
        for (int second = 1; second <= 600; second++) {
            now.addAndGet(Duration.ofSeconds(1).toNanos());
            oldest = Duration.ofSeconds(second);
            view.look();
        }
        assertThat(looks).hasValue(11);
        assertThat(registry.get("outbox.oldest.age").gauge().value()).isEqualTo(600);
    }

    @Test
    void withoutMetricsOrReadersNothingIsQueried() {
        now.addAndGet(Duration.ofHours(1).toNanos());
        view.look();
        assertThat(looks).hasValue(0);
    }
}
