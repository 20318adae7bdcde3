package org.eeoutbox.bench.suite.drain;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.eeoutbox.bench.contenders.Contender;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Rounds;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.harness.WarmUp;

/** How fast a backlog leaves: one contender after the other in every round, each time in another order. */
public final class Drain {

    public static final String RATE = "events/s";

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Map<Contender, Topic> contenders;
    private final long broker;
    private final Failures failures;
    private final boolean countsDeferredWork;

    /**
     * Measures later.
     *
     * @param broker the process of the broker
     */
    public Drain(Map<Contender, Topic> contenders, long broker, Failures failures) {
        this(contenders, broker, failures, true);
    }

    private Drain(Map<Contender, Topic> contenders, long broker, Failures failures, boolean countsDeferredWork) {
        this.contenders = contenders;
        this.broker = broker;
        this.failures = failures;
        this.countsDeferredWork = countsDeferredWork;
    }

    /** Measures the relays alone. Only fair among contenders that defer the same work. */
    public Drain withoutDeferredWork() {
        return new Drain(contenders, broker, failures, false);
    }

    /** Adds a figure per contender and round. */
    public void measure(Table table, Work work, int rounds) throws InterruptedException {
        Rounds.alternate(
                rounds,
                contenders.keySet(),
                (contender, round) ->
                        failures.alone(contender.name(), () -> drain(table, contender, contender.share(work))));
    }

    /** Drains backlogs without measuring them or checking their order. */
    public void warmUp(Work work, int backlogs) throws InterruptedException {
        for (Contender contender : contenders.keySet()) {
            for (int i = 0; i < contender.warmUps(backlogs); i++) {
                failures.alone(contender.name(), () -> warmUp(contender, contender.share(work)));
            }
        }
    }

    /** Drains further backlogs while a contender's compiler is busy, for at most about {@code limit} each. */
    public void warmUpUntilQuiet(Work work, Duration limit) throws InterruptedException {
        for (Contender contender : contenders.keySet()) {
            failures.alone(
                    contender.name(),
                    () -> WarmUp.untilQuiet(
                            contender.name(), contender.pids(), limit, () -> warmUp(contender, contender.share(work))));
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
        try (Contender.DeferredWork deferred = countsDeferredWork ? contender.deferredWork() : () -> {}) {
            topic.begin();
            contender.go();
            double rate = time(table, contender, work, deferred);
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

    /**
     * Adds the rate and the CPU times of one interval: from the first record until the last has arrived and the deferred work is
     * done. What comes before it counts for neither, such as the start of Debezium's engine and its search for its place in the WAL.
     */
    private double time(Table table, Contender contender, Work work, Contender.DeferredWork deferred) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            deferred.run();
            return true;
        });
        AtomicReference<Start> start = new AtomicReference<>();
        double perSecond = contenders.get(contender).recordsPerSecond(work.events(), PATIENCE, arrived -> {
            start.set(new Start(new Processors(contender.pids(), broker), arrived));
            new Thread(task).start();
        });
        long drained = System.nanoTime();
        try {
            task.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("The deferred work did not finish.", e);
        }
        double rate = work.events() / (work.events() / perSecond + (System.nanoTime() - drained) / 1e9);
        table.add(contender.name(), RATE, rate);
        // While its connections are open: what one has used is lost for a moment when it ends.
        start.get()
                .processors()
                .report(table, contender.name(), work.events() - start.get().arrived());
        return rate;
    }

    /** The CPU times and the number of records when the clock started. */
    private record Start(Processors processors, long arrived) {}
}
