package org.eeoutbox.relay.delivery.broker;

import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.NextAction;

/** Logs the retries, skips and nacks of a broker's failed messages. Thread-safe. */
record RetryLog(ConsumerSettings settings, LogLimiter limiter) {

    /**
     * Logs that a message will be retried.
     *
     * @param consumer empty if the failure belongs to no single consumer
     */
    void retrying(String event, String consumer, NextAction action, Failure failure) {
        String channel = settings.channel();
        if (action.is(NextAction.Type.RETRY_FOR_EVER)) {
            String consequence = settings.parks()
                    ? "cannot be parked, so it blocks later ones while it is retried. See the cause"
                    : "blocks later ones while it is retried. Fix the cause, or set '" + settings.key("on-failure")
                            + "'";
            ConsumerLog.EXHAUSTED.limited(
                    limiter,
                    channel,
                    failure.cause(),
                    event,
                    channel,
                    times(action),
                    named(" in", consumer),
                    consequence);
        } else if (action.is(NextAction.Type.WAIT)) {
            String advice = "it stays unacked for " + LogText.of(action.delay())
                    + ", which holds back other aggregates too. With '" + settings.key("on-failure")
                    + "=park' an event waits in the database, if it can be parked.";
            ConsumerLog.RETRYING.limited(
                    limiter, channel + " waits", null, event, channel, named(" for", consumer), advice);
        } else {
            // A consumer's failure has already been logged with its stack trace, but a store's outage has not.
            boolean outage = failure.kind() == CallVerdict.Kind.OUTAGE;
            ConsumerLog.RETRYING.limited(
                    limiter,
                    channel,
                    outage ? failure.cause() : null,
                    event,
                    channel,
                    named(" for", consumer),
                    failure.cause());
        }
    }

    void unparked(String event, String consumer) {
        String channel = settings.channel();
        String cause =
                "the consumer is paused, and the event cannot be parked, so it blocks later ones until the consumer"
                        + " is resumed. It may be too large for this node's heap, its connector may have deserialized it, or the database's encoding may lack a character of its key or type.";
        ConsumerLog.RETRYING.limited(
                limiter, channel + " unparked", null, event, channel, named(" for", consumer), cause);
    }

    void givenUp(String event, NextAction action, Failure failure) {
        String consequence = action.is(NextAction.Type.SKIP) ? "is skipped" : "is nacked";
        String where = named(" in", action.consumer().orElse(""));
        ConsumerLog.EXHAUSTED.log(failure.cause(), event, settings.channel(), times(action), where, consequence);
    }

    private static String named(String preposition, String consumer) {
        return consumer.isEmpty() ? "" : preposition + " the consumer '" + consumer + "'";
    }

    private static String times(NextAction action) {
        return LogText.count(action.attempts(), "time");
    }
}
