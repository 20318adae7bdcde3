package org.eeoutbox.relay.delivery;

import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.CallObserver;

/** The row that a local delivery comes from. Operators can remove or change it once its claim has ended. Thread-safe. */
final class LocalRow {

    private final OutboxEvent event;
    private final Supplier<Parking> store;
    private final EmptyQueues queues;
    private final boolean untried;
    private volatile boolean claimed = true;

    LocalRow(OutboxEvent event, Supplier<Parking> store) {
        this(event, store, EmptyQueues.unknown(), false);
    }

    /** The queues are those of the row's claim. */
    LocalRow(OutboxEvent event, Supplier<Parking> store, EmptyQueues queues, boolean untried) {
        this.event = event;
        this.store = store;
        this.queues = queues;
        this.untried = untried;
    }

    /** Whether its claim has shown that it has neither failed nor been republished or replayed. */
    boolean isUntried() {
        return untried;
    }

    EmptyQueues queues() {
        return queues;
    }

    boolean isClaimed() {
        return claimed;
    }

    OutboxEvent event() {
        return event;
    }

    void claimEnds() {
        claimed = false;
    }

    /** Throws {@link Run.Abandoned} if an operator has taken the event. */
    void requireUnchanged() {
        if (!claimed && !store.get().isUnchanged(event)) {
            throw new Run.Abandoned();
        }
    }

    /** Checks that before each call. */
    CallObserver guard(CallObserver watch) {
        return call -> {
            requireUnchanged();
            return watch.started(call);
        };
    }
}
