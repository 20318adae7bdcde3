package org.eeoutbox.relay.delivery;

import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.delivery.InPlaceRetries.Tally;

/** Logs what becomes of a broker's message that has failed. Thread-safe. */
record RetryLog(ConsumerSettings settings, LogLimiter limiter) {

    void retrying(String id, Tally tally) {
        String channel = settings.channel();
        Setback last = tally.last();
        if (tally.isExhausted()) {
            String consequence = settings.parks()
                    ? "cannot be parked, so it blocks later ones while it is retried. See the cause"
                    : "blocks later ones while it is retried. Fix the cause, or set '" + settings.key("on-failure")
                            + "'";
            ConsumerLog.EXHAUSTED.limited(limiter, channel, last.cause(), id, channel, tally.attempts(), consequence);
        } else if (last.kind() == Setback.Kind.WAIT) {
            String advice = "it stays unacked for " + last.delay() + ", which holds back other aggregates too. With '"
                    + settings.key("on-failure") + "=park' an event waits in the database, if it can be parked.";
            ConsumerLog.RETRYING.limited(limiter, channel + " waits", null, id, channel, advice);
        } else {
            // A consumer's own failure has been logged with its stack trace, but not the store's.
            boolean outage = last.kind() == Setback.Kind.OUTAGE;
            ConsumerLog.RETRYING.limited(limiter, channel, outage ? last.cause() : null, id, channel, last.cause());
        }
    }

    void givenUp(String id, Tally tally) {
        String consequence = settings.onFailure() == OnFailure.SKIP ? "is skipped" : "is nacked";
        ConsumerLog.EXHAUSTED.log(tally.last().cause(), id, settings.channel(), tally.attempts(), consequence);
    }
}
