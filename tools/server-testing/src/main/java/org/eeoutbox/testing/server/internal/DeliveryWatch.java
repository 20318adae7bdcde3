package org.eeoutbox.testing.server.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.eeoutbox.spi.Tenants;
import org.eeoutbox.testing.server.internal.EventJournal.Demand;
import org.eeoutbox.testing.server.internal.EventJournal.Results;
import org.eeoutbox.testing.server.internal.EventJournal.WatchedEvent;

/** Waits for the events that the application commits between the watch's opening and its closing. Thread-safe. */
public final class DeliveryWatch implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(20);
    private static final int MAX_LISTED = 10;

    private final EventJournal journal;
    private final DeliveryWatches application;

    DeliveryWatch(EventJournal journal, DeliveryWatches application) {
        this.journal = journal;
        this.application = application;
    }

    /** Records a failure on a message that the test has delivered itself, and follows its parked copy. */
    public void failed(String id, ConsumerFailure failure) {
        journal.add(new WatchedEvent(id, failure.channel(), Tenants.DEFAULT_STORE, Demand.IDLE));
        journal.failed(id, failure);
    }

    /**
     * Waits until each event is delivered, or a consumer's failure on it has been stored.
     *
     * @param needsEvent whether to wait for a first event too
     * @return the failures that no earlier call has returned
     * @throws AssertionError if an event is not delivered for another reason. A consumer's failure still comes first in it
     */
    public List<ConsumerFailure> await(Duration timeout, boolean needsEvent) {
        OutboxTables tables = application.tables();
        if (tables.isInTransaction()) {
            throw new IllegalStateException(
                    "The test waits for its events in a transaction, but consumers see only what has"
                            + " committed. Begin and commit the transaction inside the action.");
        }
        long start = System.nanoTime();
        while (true) {
            List<Results> seen = journal.results();
            DeliveryProgress progress = new DeliveryProgress(seen, application.consumers(), tables);
            boolean lacksEvent = needsEvent && progress.due().isEmpty();
            // A consumer may have failed, or have fired another event, while the tables were read.
            if (!lacksEvent && progress.waiting().isEmpty() && seen.equals(journal.results())) {
                return finish(progress);
            }
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) > 0
                    || Thread.currentThread().isInterrupted()) {
                throw failure(
                        lacksEvent ? noEvent(seen, timeout) : "Not delivered within " + timeout + ":" + list(progress));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private List<ConsumerFailure> finish(DeliveryProgress progress) {
        for (WatchedEvent event : progress.due()) {
            journal.add(new WatchedEvent(event.id(), event.channel(), event.store(), Demand.IDLE));
        }
        if (!progress.stuck().isEmpty()) {
            throw failure("Cannot be delivered:" + list(progress));
        }
        return journal.takeFailures();
    }

    private AssertionError failure(String undelivered) {
        ConsumerFailure.throwIfAny(journal.takeFailures(), any -> "\n" + undelivered);
        return new AssertionError(undelivered);
    }

    private static String noEvent(List<Results> seen, Duration timeout) {
        return seen.isEmpty()
                ? "No event was committed within " + timeout
                        + ". Fire it inside the action, and check that its transaction commits."
                : "No event became due within " + timeout + ": all are scheduled for later, or were cancelled.";
    }

    private static String list(DeliveryProgress progress) {
        List<String> lines = new ArrayList<>(progress.stuck());
        lines.addAll(progress.waiting());
        if (lines.isEmpty()) {
            return " the application is still firing events.";
        }
        String more = lines.size() > MAX_LISTED ? "\nand " + (lines.size() - MAX_LISTED) + " more." : "";
        return lines.stream().limit(MAX_LISTED).collect(Collectors.joining("\n- ", "\n- ", more));
    }

    @Override
    public void close() {
        application.close(journal);
    }
}
