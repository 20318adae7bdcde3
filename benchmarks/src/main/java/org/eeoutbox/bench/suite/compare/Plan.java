package org.eeoutbox.bench.suite.compare;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.eeoutbox.bench.contenders.Traffic;
import org.eeoutbox.bench.harness.WarmUp;

/**
 * How much a run does.
 *
 * @param warmUps how many backlogs each contender drains before anything counts, so that its JVM has compiled
 * @param extension how much longer a warm-up may take while a compiler is busy
 * @param rounds how often each contender has its turn
 * @param backlog events that are drained
 * @param hot events of few aggregates, or of one, that are drained
 * @param large the backlog that is compared with the ordinary one
 * @param seconds of each measurement at a steady rate
 * @param idle seconds with nothing to do; in sixty, whatever is done once a minute counts too
 * @param looking seconds in which looking for events is timed
 * @param settled rows that are published under an old snapshot
 * @param histories rows that were published before, from few to many, with nothing else in the way
 * @param history rows that were published before, with the old snapshot
 * @param warmUp what each application writes before the way to a consumer is timed; a Jakarta EE server needs more than
 *     15,000 transactions until it has compiled what they need
 * @param captures rounds of the short measurements of capture
 * @param rates events per second at which the way to a consumer is timed
 * @param stress how the limit of a steady rate is looked for, and exceeded
 */
public record Plan(
        int warmUps,
        Duration extension,
        int rounds,
        int backlog,
        int hot,
        Large large,
        int seconds,
        int idle,
        int looking,
        int settled,
        List<Integer> histories,
        int history,
        Traffic.Phase warmUp,
        int captures,
        List<Integer> rates,
        Stress stress) {

    /**
     * A large backlog.
     *
     * @param events its size
     * @param rounds how often each contender drains it
     * @param contenders who drains it, if they take part
     */
    public record Large(int events, int rounds, Set<String> contenders) {}

    /**
     * Of each contender that writes.
     *
     * @param steps how many rates are tried
     * @param stepSeconds how long each
     * @param seconds of overload
     * @param after seconds in which latency may come back
     */
    record Stress(int steps, int stepSeconds, int seconds, int after) {}

    /** Takes two to three hours on two cores. */
    public static Plan full(int rounds) {
        return full(rounds, rounds);
    }

    static Plan full(int rounds, int largeRounds) {
        return new Plan(
                4,
                WarmUp.limit(false),
                rounds,
                200_000,
                100_000,
                new Large(2_000_000, largeRounds, Set.of("outbox", "outbox-throughput", "hand-delete", "debezium")),
                5,
                60,
                60,
                1_000_000,
                List.of(100_000, 5_000_000),
                5_000_000,
                new Traffic.Phase(300, 70, 1),
                10,
                List.of(20, 200, 500, 1_000),
                new Stress(7, 3, 20, 12));
    }

    /** Takes about ten minutes on two cores. */
    static Plan quick(int rounds) {
        return new Plan(
                10,
                WarmUp.limit(true),
                rounds,
                50_000,
                40_000,
                new Large(150_000, rounds, Set.of("outbox")),
                6,
                30,
                8,
                100_000,
                List.of(),
                500_000,
                new Traffic.Phase(200, 60, 1),
                7,
                List.of(200),
                new Stress(5, 2, 10, 15));
    }
}
