package org.eeoutbox.relay.delivery.rules;

/**
 * What has happened so far between one consumer and one event.
 *
 * @param attempts the failures that were the event's fault
 * @param failures all failures, which the back-off during an outage follows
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
