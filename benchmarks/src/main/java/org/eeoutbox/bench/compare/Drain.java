package org.eeoutbox.bench.compare;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** How fast a backlog leaves: one contender after the other in every round, each time in another order. */
final class Drain {

    static final String RATE = "events/s";

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Map<Contender, Topic> contenders;
    private final long broker;
    private final Failures failures;

    /**
     * Measures later.
     *
     * @param broker the process of the broker
     */
    Drain(Map<Contender, Topic> contenders, long broker, Failures failures) {
        this.contenders = contenders;
        this.broker = broker;
        this.failures = failures;
    }

    /** Adds a figure per contender and round. */
    void measure(Table table, Work work, int rounds) throws InterruptedException {
        List<Contender> order = new ArrayList<>(contenders.keySet());
        for (int round = 0; round < rounds; round++) {
            for (Contender contender : order) {
                failures.alone(contender.name(), () -> drain(table, contender, contender.share(work)));
            }
            Collections.reverse(order);
        }
    }

    /** Drains backlogs without measuring them or checking their order. */
    void warmUp(Work work, int backlogs) throws InterruptedException {
        for (Contender contender : contenders.keySet()) {
            for (int i = 0; i < contender.warmUps(backlogs); i++) {
                failures.alone(contender.name(), () -> warmUp(contender, contender.share(work)));
            }
        }
    }

    private void warmUp(Contender contender, Work work) throws SQLException {
        Topic topic = contenders.get(contender);
        contender.lay(work);
        topic.begin();
        contender.go();
        try {
            topic.recordsPerSecond(work.events(), PATIENCE);
        } finally {
            contender.halt();
            contender.cleanUp();
        }
    }

    private void drain(Table table, Contender contender, Work work) throws SQLException {
        Topic topic = contenders.get(contender);
        contender.lay(work);
        try (Contender.DeferredWork deferred = contender.deferredWork()) {
            topic.begin();
            Processors processors = new Processors(contender.pids(), broker);
            contender.go();
            double rate = rate(topic, work, deferred);
            table.add(contender.name(), RATE, rate);
            // While its connections are open: what one has used is lost for a moment when it ends.
            processors.report(table, contender.name(), work.events());
            int late = topic.outOfOrder(work.events(), PATIENCE);
            table.add(contender.name(), "out of order", late);
            if (late > 0 && contender.mustKeepOrder()) {
                failures.add(
                        contender.name() + " failed: " + late + " events came after later ones of their aggregate.");
            }
            System.err.printf(Locale.ROOT, "  %s: %,.0f/s%n", contender.name(), rate);
        } finally {
            contender.halt();
            contender.cleanUp();
        }
    }

    /** The clock runs from the first record until the last has arrived and the deferred work is done. */
    private static double rate(Topic topic, Work work, Contender.DeferredWork deferred) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            deferred.run();
            return true;
        });
        double seconds = work.events() / topic.recordsPerSecond(work.events(), PATIENCE, new Thread(task)::start);
        long drained = System.nanoTime();
        try {
            task.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("The deferred work did not finish.", e);
        }
        return work.events() / (seconds + (System.nanoTime() - drained) / 1e9);
    }
}
