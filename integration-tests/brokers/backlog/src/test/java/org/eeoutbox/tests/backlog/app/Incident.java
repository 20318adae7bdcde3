package org.eeoutbox.tests.backlog.app;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** In each backlog one call hangs and one event fails, until the test ends that backlog's incident. Thread-safe. */
@ApplicationScoped
public class Incident {
    /** The number of the event that has the trouble, in each of the two aggregates. */
    public static final int STEP = 2;

    private static final int HANGING_AGGREGATE = 0;
    private static final int POISONED_AGGREGATE = 1;

    private final Map<String, CountDownLatch> ends = new ConcurrentHashMap<>();

    public void end(String backlog) {
        endOf(backlog).countDown();
    }

    public void affect(Step step) throws InterruptedException {
        CountDownLatch end = endOf(step.backlog());
        if (step.number() == STEP && step.aggregate() == HANGING_AGGREGATE) {
            end.await();
        }
        if (step.number() == STEP && step.aggregate() == POISONED_AGGREGATE && end.getCount() > 0) {
            throw new IllegalStateException("A poison event.");
        }
    }

    private CountDownLatch endOf(String backlog) {
        return ends.computeIfAbsent(backlog, any -> new CountDownLatch(1));
    }
}
