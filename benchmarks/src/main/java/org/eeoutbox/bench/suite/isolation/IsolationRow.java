package org.eeoutbox.bench.suite.isolation;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.eeoutbox.bench.suite.isolation.PaymentService.Fault;
import org.jspecify.annotations.NullMarked;

/**
 * The incidents of {@code bin/bench isolation}, in the order in which they run. Each has its own channels, because a node remembers a
 * consumer's trouble for minutes.
 */
@NullMarked
enum IsolationRow {
    FAILS("fails after 4 s", Fault.FAILS_SLOWLY, 30, "failing"),
    FAILS_KAFKA("fails after 4 s, through Kafka", Fault.FAILS_SLOWLY, 30, "kafka"),
    FAILS_BATCHES("fails after 4 s, in batches", Fault.FAILS_SLOWLY, 30, "batched"),
    HANGS("hangs", Fault.HANGS, 30, "hanging"),
    // Long enough for the first timeouts, and for their retries.
    HANGS_MANY("hangs, on %d channels", Fault.HANGS, 80, "park"),
    HANGS_UNPARKED("hangs, on %d channels without `park`", Fault.HANGS, 40, "retry"),
    PARKED("only its 40 parked events fail", Fault.FAILS_SLOWLY_FOR_POISON, 30, "poisoned"),
    SLOW("succeeds, but takes 2 s", Fault.SLOW, 30, "slow"),
    // Last, because a version without the circuit breaker leaves events in quarantine.
    OUTAGE("is down for longer than its attempts", Fault.DOWN, 30, "outage");

    private final String title;
    private final Fault fault;
    private final int seconds;
    private final String channel;

    IsolationRow(String title, Fault fault, int seconds, String channel) {
        this.title = title;
        this.fault = fault;
        this.seconds = seconds;
        this.channel = channel;
    }

    /** Its name on the command line. */
    String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String title(int many) {
        return title.formatted(many);
    }

    Fault fault() {
        return fault;
    }

    /** How long events are fired while the consumer is sick. */
    Duration duration() {
        return Duration.ofSeconds(seconds);
    }

    /** A p99 that has a limit needs more samples. */
    Duration controlDuration() {
        return Duration.ofSeconds(limitsLatency() ? 20 : 5);
    }

    /** @param many how many channels hang at once on this server */
    List<String> channels(int many) {
        return limitsLatency()
                ? IntStream.rangeClosed(1, many).mapToObj(i -> channel + i).toList()
                : List.of(channel);
    }

    /** Only parking separates a channel's consumers. */
    boolean limitsLag() {
        return this != HANGS_UNPARKED;
    }

    boolean limitsLatency() {
        return this == HANGS_MANY || this == HANGS_UNPARKED;
    }
}
