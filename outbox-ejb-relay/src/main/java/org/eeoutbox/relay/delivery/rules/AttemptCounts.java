package org.eeoutbox.relay.delivery.rules;

/**
 * Counts one consumer's failures and waits for one event.
 *
 * @param attempts the failures that were the event's fault
 * @param failures all failures, which determine the back-off during an outage
 * @param repeats the calls that were repeated at once since the last failure
 * @param queueWaits how often the event has waited for its aggregate's parked events to drain
 */
record AttemptCounts(int attempts, int failures, int repeats, int queueWaits) {

    AttemptCounts after(CallVerdict verdict, NextAction action) {
        return new AttemptCounts(
                action.attempts(),
                failures + (action.failure().isPresent() ? 1 : 0),
                action.is(NextAction.Type.REPEAT) ? repeats + 1 : 0,
                queueWaits + (verdict == CallVerdict.NotCalled.QUEUE_DRAINS ? 1 : 0));
    }
}
