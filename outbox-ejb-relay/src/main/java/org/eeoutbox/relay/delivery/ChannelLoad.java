package org.eeoutbox.relay.delivery;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.report.Bottleneck;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.call.Recipient;

/** Finds a channel's {@link Bottleneck} by sampling its running calls. Thread-safe. */
final class ChannelLoad {

    private static final int SAMPLES = 5;
    private static final long SAMPLE_NANOS = Duration.ofSeconds(1).toNanos();

    /** Getting a connection and writing the inbox's row usually takes about a millisecond. */
    private static final long DATABASE_WAIT_NANOS = Duration.ofMillis(100).toNanos();

    private record Running(String consumer, long since) {}

    private final int concurrency;
    private final int maxRate;
    private final LongSupplier clock;
    private final Map<CallOutcome, Running> running = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> callsSinceSample = new ConcurrentHashMap<>();
    private final Map<String, Deque<Bottleneck>> samples = new HashMap<>();
    private long sampledAt;

    /** {@code maxRate} is in events per second, or 0 for no limit. */
    ChannelLoad(int concurrency, int maxRate, LongSupplier nanoClock) {
        this.concurrency = concurrency;
        this.maxRate = maxRate;
        this.clock = nanoClock;
        this.sampledAt = nanoClock.getAsLong();
    }

    void started(Call call) {
        running.put(call.outcome(), new Running(call.consumer(), clock.getAsLong()));
        if (maxRate > 0) {
            callsSinceSample
                    .computeIfAbsent(call.consumer(), name -> new LongAdder())
                    .increment();
        }
    }

    void ended(Call call) {
        running.remove(call.outcome());
    }

    /** Takes at most one sample a second. A diverted consumer has its own threads, and the others share the channel's. */
    synchronized void sample(List<Recipient> consumers) {
        long now = clock.getAsLong();
        if (now - sampledAt < SAMPLE_NANOS) {
            return;
        }
        long calls = callsSinceSample.values().stream()
                .mapToLong(LongAdder::sumThenReset)
                .max()
                .orElse(0);
        // A consumer may not take every type, so half the limit counts as reaching it.
        boolean atMaxRate = maxRate > 0 && calls * 1e9 / (now - sampledAt) >= maxRate / 2.0;
        sampledAt = now;
        Set<String> sharing = consumers.stream()
                .filter(each -> !each.isolation().isDiverted())
                .map(Recipient::name)
                .collect(Collectors.toSet());
        for (Recipient consumer : consumers) {
            Deque<Bottleneck> recent = samples.computeIfAbsent(consumer.name(), name -> new ArrayDeque<>());
            recent.addLast(current(sharing.contains(consumer.name()) ? sharing : Set.of(consumer.name()), atMaxRate));
            if (recent.size() > SAMPLES) {
                recent.removeFirst();
            }
        }
    }

    private Bottleneck current(Set<String> consumers, boolean atMaxRate) {
        int busy = 0;
        for (Map.Entry<CallOutcome, Running> call : running.entrySet()) {
            if (consumers.contains(call.getValue().consumer())) {
                boolean beforeMethod = call.getKey().isIgnored();
                if (beforeMethod && sampledAt - call.getValue().since() >= DATABASE_WAIT_NANOS) {
                    return Bottleneck.DATABASE;
                }
                busy += beforeMethod ? 0 : 1;
            }
        }
        if (busy >= concurrency) {
            return Bottleneck.THREADS;
        }
        return atMaxRate ? Bottleneck.MAX_RATE : Bottleneck.UNKNOWN;
    }

    /** What most of a consumer's last samples show. */
    synchronized Bottleneck of(String consumer) {
        Deque<Bottleneck> recent = samples.get(consumer);
        for (Bottleneck each : Bottleneck.values()) {
            if (recent != null && Collections.frequency(recent, each) > SAMPLES / 2) {
                return each;
            }
        }
        return Bottleneck.UNKNOWN;
    }
}
