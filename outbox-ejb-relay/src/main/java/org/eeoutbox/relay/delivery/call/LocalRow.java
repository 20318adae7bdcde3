package org.eeoutbox.relay.delivery.call;

import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.delivery.park.EmptyQueues;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.spi.OutboxStore.Claimed;

/** The row that a local delivery comes from. Operators can remove or change it once its claim has ended. Thread-safe. */
public final class LocalRow {

    private final Claimed row;
    private final StoreHandle store;
    private final EmptyQueues queues;
    private volatile boolean claimed = true;

    /** Wraps a claimed row. All rows of a claim share {@code queues}, which knows the aggregates without parked events. */
    public LocalRow(Claimed row, StoreHandle store, EmptyQueues queues) {
        this.row = row;
        this.store = store;
        this.queues = queues;
    }

    public Claimed claimed() {
        return row;
    }

    public OutboxEvent event() {
        return row.event();
    }

    public StoreHandle store() {
        return store;
    }

    public EmptyQueues queues() {
        return queues;
    }

    int attempts() {
        return row.attempts();
    }

    /** Whether the event has neither failed nor been republished or replayed. */
    public boolean isUntried() {
        return !row.isRetry() && !row.isReplay();
    }

    /** Whether an earlier claim has tried to deliver the event without success. */
    public boolean isRetry() {
        return row.isRetry();
    }

    /** Whether an operator has sent the event again, outside its aggregate's order. */
    boolean isReplay() {
        return row.isReplay();
    }

    public boolean isClaimed() {
        return claimed;
    }

    public void claimEnds() {
        claimed = false;
    }

    /** Whether no operator has removed or changed the row. Needs a query once the claim has ended. */
    public boolean isUnchanged() {
        return claimed || store.parking().get().isUnchanged(event());
    }
}
