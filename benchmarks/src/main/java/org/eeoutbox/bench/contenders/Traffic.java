package org.eeoutbox.bench.contenders;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.WarmUp;

/** Events that a contender's application writes at steady rates, and what becomes of them. */
public final class Traffic {

    private final Phase warmUp;
    private final Duration extension;
    private final Failures failures;
    private boolean warm;

    /** So many events a second, for so long, and so many of them together in one transaction. */
    public record Phase(int perSecond, int seconds, int together) {
        public int events() {
            return perSecond * seconds;
        }

        /** What is asked of the application that writes them. */
        public String request(int first) {
            return "write?first=" + first + "&events=" + events() + "&rate=" + perSecond + "&together=" + together;
        }
    }

    /**
     * Writes later.
     *
     * @param warmUp so slow that events leave one by one, and so many that a server has compiled this way too
     * @param extension how long a peer goes on while its compiler is busy; a server gets three times that
     */
    public Traffic(Phase warmUp, Duration extension, Failures failures) {
        this.extension = extension;
        this.warmUp = warmUp;
        this.failures = failures;
    }

    /** Lets a server write at the highest rate that will be measured, since its compiler starts again there. */
    public void warmUpAt(int perSecond, Map<Writing, Topic> contenders) throws InterruptedException {
        for (Map.Entry<Writing, Topic> each : contenders.entrySet()) {
            for (long server : each.getKey().serverPid().stream().toArray()) {
                WarmUp.untilQuiet(
                        each.getKey().name() + " at " + perSecond + " events/s",
                        List.of(server),
                        extension.multipliedBy(2),
                        () -> writeTogether(Map.ofEntries(each), new Phase(perSecond, 10, 1)));
            }
        }
    }

    /** Lets all write at the same time, and then each alone, which leaves its compiler a core. Only the first call does so. */
    public void warmUp(Map<Writing, Topic> contenders) throws InterruptedException {
        if (warm) {
            return;
        }
        warm = true;
        // Two writers of one relay cannot run at once, so the later one stands for both.
        Map<Topic, Writing> byTopic = new HashMap<>();
        contenders.forEach((contender, topic) -> byTopic.put(topic, contender));
        Map<Writing, Topic> together = new HashMap<>(contenders);
        together.keySet().retainAll(byTopic.values());
        writeTogether(together, warmUp);
        Phase step = new Phase(warmUp.perSecond(), Math.min(10, warmUp.seconds()), warmUp.together());
        for (Map.Entry<Writing, Topic> each : contenders.entrySet()) {
            WarmUp.untilQuiet(
                    each.getKey().name() + " with single events",
                    List.of(each.getKey().serverPid().orElse(each.getKey().pid())),
                    // A server has far more to compile for a transaction than a peer has.
                    extension.multipliedBy(each.getKey().serverPid().isPresent() ? 3 : 1),
                    () -> writeTogether(Map.ofEntries(each), step));
        }
    }

    private void writeTogether(Map<Writing, Topic> contenders, Phase phase) throws InterruptedException {
        ExecutorService writers = Executors.newCachedThreadPool();
        try {
            List<Callable<Boolean>> all = new ArrayList<>();
            contenders.forEach((contender, topic) -> all.add(() -> failures.alone(contender.name(), () -> {
                contender.lay(new Work(0, 1));
                contender.go();
                try {
                    send(contender, topic, phase);
                } finally {
                    contender.halt();
                }
            })));
            writers.invokeAll(all);
        } finally {
            writers.shutdownNow();
        }
    }

    /**
     * Writes in phases that follow one another, and waits until everything has arrived.
     *
     * @throws IllegalStateException if an event does not come
     */
    public Journeys send(Writing contender, Topic topic, Phase... phases) throws InterruptedException {
        Arrivals arrivals =
                topic.arrivals(Arrays.stream(phases).mapToInt(Phase::events).sum());
        try {
            StringBuilder committed = new StringBuilder();
            int first = 0;
            for (Phase phase : phases) {
                committed.append(contender.write(first, phase)).append('\n');
                first += phase.events();
            }
            return arrivals.since(committed.toString());
        } finally {
            arrivals.end();
        }
    }
}
