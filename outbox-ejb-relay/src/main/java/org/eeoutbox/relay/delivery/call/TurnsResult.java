package org.eeoutbox.relay.delivery.call;

import org.eeoutbox.relay.delivery.rules.NextAction;

/** How a {@link Delivery}'s run has ended. */
public enum TurnsResult {
    /**
     * The verdicts are recorded, and the {@code Rules} decide from them what follows. The consumers may have succeeded or failed, or
     * may not have been called, as during a pause.
     */
    RECORDED,

    /**
     * This run decides nothing, and the event is released without using an attempt. The run was abandoned, an operator has changed the
     * row, or the row is for a paused consumer or another node.
     */
    RELEASE;

    /** The result of a run whose last turn has led to an action. */
    public static TurnsResult after(NextAction action) {
        return action.is(NextAction.Type.RELEASE) ? RELEASE : RECORDED;
    }
}
