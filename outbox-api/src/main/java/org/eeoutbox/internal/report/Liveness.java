package org.eeoutbox.internal.report;

import java.time.Duration;
import java.time.Instant;

/**
 * Whether a node or a consumer runs. Nodes show that by renewing rows. This class has the intervals, and for how long a row counts; each
 * writer keeps its own due time. A row's age is measured by the database's clock.
 */
public enum Liveness {
    /** Its row has been renewed lately. */
    RUNNING,
    /** It has no row, or an expired one. */
    STOPPED,
    /** The tables may not be read. */
    UNKNOWN;

    /** How often a node renews its rows in outbox_node and outbox_report. */
    public static final Duration NODE_RENEWAL = Duration.ofSeconds(15);

    /** For how long those count. Two renewals in a row may fail. */
    public static final Duration NODE_VALIDITY = Duration.ofMinutes(1);

    /** How often a node renews its consumers' rows in outbox_consumer, outbox_subscription and outbox_rollout. */
    public static final Duration CONSUMER_RENEWAL = Duration.ofMinutes(10);

    /** For how long those count. A renewal may be ten minutes late, since an idle store may be polled that rarely. */
    public static final Duration CONSUMER_VALIDITY = Duration.ofMinutes(30);

    /** How often a relay renews its channels' rows in the default store's outbox_served. In a listed store, they count as long as a consumer's. */
    public static final Duration SERVED_RENEWAL = Duration.ofMinutes(1);

    /**
     * Says for how long those count in the default store. One renewal may fail, and each may be a heartbeat late.
     *
     * @param heartbeat the relay's
     * @return the validity
     */
    public static Duration servedValidity(Duration heartbeat) {
        return SERVED_RENEWAL.plus(heartbeat).multipliedBy(2).plusSeconds(30);
    }

    /**
     * Judges a node's row.
     *
     * @param seenAt its last renewal
     * @param now the time in question
     * @return whether the node counts as running then
     */
    public static boolean nodeRuns(Instant seenAt, Instant now) {
        return seenAt.plus(NODE_VALIDITY).isAfter(now);
    }

    /**
     * Judges a consumer's row.
     *
     * @param seenAt its last renewal
     * @param now the time in question
     * @return whether the consumer counts as running then
     */
    public static boolean consumerRuns(Instant seenAt, Instant now) {
        return seenAt.plus(CONSUMER_VALIDITY).isAfter(now);
    }
}
