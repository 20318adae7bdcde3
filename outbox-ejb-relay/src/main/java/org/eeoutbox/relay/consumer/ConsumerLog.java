package org.eeoutbox.relay.consumer;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.log.LogText;
import org.jspecify.annotations.Nullable;

/** The log messages of typed consumers and local delivery. */
public enum ConsumerLog implements LogMessage {
    ROUTE(320, Level.INFO, "The consumers of channel '%s' receive their events %s."),
    NO_SOURCE(
            321,
            Level.WARNING,
            "The consumers of channel '%s' receive nothing on this server: the channel has no connector, and local delivery needs 'outbox.relay=polling'."),
    HEARTBEAT_NOT_STORED(
            390,
            Level.WARNING,
            "This node keeps failing to write %s, from which other nodes learn of its consumers. During a release, those may miss events. Fix the cause; 'outboxctl doctor' names a missing privilege."),
    AWAITS_OTHER_NODE(
            391,
            Level.INFO,
            "Waiting up to a minute to see whether the node with the consumer '%s' still runs, since the new consumer '%s' cannot start beside it."),
    NODES_DIFFER(
            398,
            Level.INFO,
            "Other running nodes have different consumers or event types, as during a release. Each node parks events for the consumers that it lacks."),
    NOT_PARKED_FOR_OTHER_NODE(
            399,
            Level.WARNING,
            "Event %s on channel '%s' cannot be parked, so the consumer '%s' of another node misses it. %s"),
    UNKNOWN_TYPE(322, Level.INFO, "Skipped event %s on channel '%s': no consumer takes its type, '%s'."),
    FAILED(323, Level.WARNING, "The consumer '%s' (%s) failed on event %s of channel '%s'."),
    EXHAUSTED(324, Level.ERROR, "Event %s on channel '%s' has failed %s%s and %s."),
    CONNECTOR_FAILED(325, Level.ERROR, "The connector of channel '%s' %s."),
    POOL_EXHAUSTED(
            326,
            Level.WARNING,
            "Local delivery on channel %s is waiting for a database connection. Besides the application's own connections, the pool needs 'outbox.relay.workers' for each channel, one more for the relay, and one for each concurrent call and spare thread."),
    ONLY_CONSUMED(
            327,
            Level.INFO,
            "Channel '%s' is not relayed, since the application does not appear to fire its events. If it does, name the channel in 'outbox.channels' and give it an outgoing connector."),
    RETRYING(328, Level.WARNING, "Retrying event %s on channel '%s'%s: %s"),
    UNDELIVERED(
            329,
            Level.WARNING,
            "Skipped event %s on the local channel '%s', so nobody receives it: no consumer takes its type, '%s'. Add one, or set 'outbox.consumer.%2$s.unknown-types' to 'keep' if another application consumes it."),
    UNUSED_KEY(
            330,
            Level.WARNING,
            "The key '%s' has no effect, since its channel has no typed consumer. Channels with typed consumers: %s."),
    LATE_NACK(
            331,
            Level.ERROR,
            "The consumer %s nacked a message after its call had succeeded, so the event is not delivered again. Add @Acknowledgment(MANUAL), and ack only when the work is done. An @Idempotent method has to finish its work before it returns instead."),
    NEVER_ACKED(
            343,
            Level.WARNING,
            "The consumer %s has returned, but has neither acked nor nacked its Message in time. Call ack() or nack() on every path. Only if the method always finishes its work before it returns, @Acknowledgment(POST_PROCESSING) can have the outbox ack instead."),
    SLOW(
            332,
            Level.WARNING,
            "The consumer '%s' (%s) has been running for %s with event %s of channel '%s', at %s. %s."),
    UNCLAIMED(
            333,
            Level.WARNING,
            "Event %s of channel %s waits for a deployment that knows it, and so do the later events of its aggregate. %s %s"),
    PARKED(
            334,
            Level.WARNING,
            "Event %s of channel '%s' has failed in the consumer '%s'. It is parked for that consumer, and the others go on."),
    NO_THREADS(335, Level.ERROR, "Channel '%s' delivers nothing, since slow calls occupy all %s of its threads. %s."),
    DERIVED_GROUP(
            336,
            Level.WARNING,
            "The consumer group of channel '%s' is named after a class. If that class is renamed or moved, the whole topic is processed again. Add this line to the configuration: %sgroup.id=%s"),
    UNEXPECTED(337, Level.ERROR, "Unexpected error in the delivery of channel '%s'; it is retried."),
    WAITS(
            338,
            Level.WARNING,
            "The consumer '%s' (%s) has asked to get event %s of channel '%s' again in %s. The later events of its aggregate wait too. Cause: %s"),
    RETIRED(
            339,
            Level.WARNING,
            "Dropped event %s of channel '%s', since Tenants.isRetired says that its tenant '%s' has left."),
    TENANT_UNAVAILABLE(340, Level.WARNING, "Events of the tenant '%s' wait, and use no attempts. %s"),
    TENANT_AVAILABLE(341, Level.INFO, "The tenant '%s' is available again."),
    CONNECTOR_WARNING(345, Level.WARNING, "For the consumers of channel '%s', %s"),
    NO_BATCHES(346, Level.WARNING, "The consumer '%s' gets its events singly despite '%s', since %s."),
    BATCH_FAILED(
            347,
            Level.INFO,
            "A batch of %s events of channel '%s' was rolled back for the consumer '%s' (%s). They are delivered singly."),
    BATCH_DEADLOCK(
            348,
            Level.WARNING,
            "A batch of the consumer '%s' has met a deadlock, so channel '%s' delivers singly for a minute. If the calls of different aggregates change the same rows, set '%s' to 1."),
    BATCH_ABORTED(
            349,
            Level.WARNING,
            "A batch of channel '%s' will be rolled back because a call does not return, and the channel delivers singly for a minute. The call may be waiting for its own batch, through a singleton EJB, a Java lock or a REQUIRES_NEW method. If this recurs, set '%s' to 1."),
    NO_TENANT(350, Level.WARNING, "The consumer '%s' cannot process event %s of channel '%s', which is kept. %s"),
    KEPT_FOR_RELEASE(
            367,
            Level.WARNING,
            "Event %s of channel '%s' is parked for the consumer '%s', since only another release of this application knows %s. Deploy that release again, or repair or discard the event."),
    SKIPPED_FOR_RELEASE(
            368,
            Level.WARNING,
            "The consumer '%3$s' misses event %1$s of channel '%2$s', since only another release of this application knows %4$s. To keep such events, both releases need 'outbox.consumer.%2$s.on-failure=park'."),
    METHOD_GONE(
            369,
            Level.WARNING,
            "Skipped event %s of channel '%s' for the consumer '%s', since no running node has the method for which it was parked. It has had no effect, even if OUTBOX-362 follows. If that method returns, 'outboxctl catch-up' delivers your own events to it."),
    PAUSED(370, Level.INFO, "The consumer '%s' of channel '%s' is paused on this node. %s until it is resumed."),
    RESUMED(371, Level.INFO, "The consumer '%s' of channel '%s' is resumed on this node."),
    FOREIGN_PAUSE(
            372,
            Level.WARNING,
            "The consumer '%s' of channel '%s' is paused, but this deployment does not have it, and that pause does not stop these consumers: %s. If one of them has replaced it, pause that one. If no other deployment has it, end its pause with 'outboxctl resume %2$s --consumer %1$s'. Events that were parked for it stay under its name, and no other consumer gets them (docs/topics/contracts.md)."),
    DIVERTED(
            373,
            Level.WARNING,
            "The consumer '%s' of channel '%s' is diverted%s, since %s. Its new events are parked and delivered from there, so that the channel's other consumers do not wait for it."),
    NO_LONGER_DIVERTED(374, Level.INFO, "The consumer '%s' of channel '%s' is no longer diverted%s."),
    CIRCUIT_OPEN(
            375,
            Level.WARNING,
            "The circuit breaker of the consumer '%s' of channel '%s' is open%s, since its calls keep failing and none succeeds. Each new event still gets one call, and failures use no attempts. One failed event is retried every few seconds, and the others follow when a call succeeds."),
    CIRCUIT_CLOSED(
            376,
            Level.INFO,
            "The circuit breaker of the consumer '%s' of channel '%s' is closed%s, since a call has succeeded."),
    POOL_RESERVED(
            377,
            Level.WARNING,
            "The consumer '%s' of channel '%s' gets no more than its %s running calls, since slow calls would otherwise take the pool's last connections. If its calls are meant to be slow, enlarge the pool."),
    STOPPED_BY_CALLS(378, Level.ERROR, "The consumer '%s' of channel '%s' is stopped on this node by %s. %s"),
    NO_LONGER_STOPPED(379, Level.INFO, "The consumer '%s' of channel '%s' is no longer stopped on this node."),
    CALL_NEVER_ENDED(
            392,
            Level.WARNING,
            "The consumer '%s' (%s) was processing event %s of channel '%s' when its JVM died. It is called %s."),
    KILLS_JVM(
            393,
            Level.ERROR,
            "The JVM keeps dying while the consumer '%s' (%s) processes event %s of channel '%s', also when that call runs alone. %s."),
    SLOW_CALL_FAILED(
            394, Level.WARNING, "The consumer '%s' (%s) has failed in a slow call for event %s of channel '%s'. %s"),
    SUMMARY(395, Level.INFO, "Allow %s in the pool for the relay and the consumers, besides the application's own."),
    PARKS_WITHOUT_RELAY(
            396,
            Level.WARNING,
            "Channel '%s' parks failed events, but this node has no relay to retry them. Set 'outbox.consumer.%1$s.on-failure' to 'park' if another node with these consumers has one, and otherwise to 'retry'."),
    SLOW_STARTUP(
            397,
            Level.WARNING,
            "The consumers start now, although the startup observers of %s have not all returned within a minute. An observer should not wait for a consumer."),
    STORE_HELD(
            351,
            Level.WARNING,
            "Channel '%s' holds back the events of the store '%s' while its database is unavailable or read-only."),
    TENANT_CROWDED(
            352,
            Level.WARNING,
            "Channel '%s' holds back the events of the tenant '%s' until some slow calls return, so that other tenants keep their threads. Set '%s', or raise '%s'."),

    ONLY_ON_INTERFACE(
            361,
            Level.WARNING,
            "The method %s.%s receives nothing, since @Incoming stands only in the interface %s. Put it on the bean's method."),
    STORE_RELEASED(363, Level.INFO, "Channel '%s' no longer holds back the events of the store '%s'."),
    UNPINNED_QUEUE(
            388,
            Level.INFO,
            "The %s of channel '%s' is derived from its consumers' names, and with a new one the backlog of the old one would stay unread. This line pins it: %s=%s"),
    DERIVED_QUEUE(
            389,
            Level.WARNING,
            "The %s of channel '%s' is named after a class. If that class is renamed or moved, its backlog stays unread. Add this line to the configuration: %s=%s"),
    UNPINNED_GROUP(
            364,
            Level.INFO,
            "The consumer group of channel '%s' is derived from its consumers' names, and a new group would process the whole topic again. This line pins it: %sgroup.id=%s"),
    NOT_PARKED(
            380,
            Level.WARNING,
            "Channel '%s' retries a failing event in place although 'outbox.consumer.on-failure' is 'park', since %s. If that is intended, set 'outbox.consumer.%1$s.on-failure' to 'retry'."),
    NEVER_FIRED(
            385,
            Level.WARNING,
            "Channel '%s' receives nothing from a broker: an @Outboxed class names it, so it is local, but the application does not seem to fire that class. To read it from Kafka, add org.eeoutbox:outbox-kafka and write '%sconnector=outbox-kafka' in application.properties. If it is meant to be local, name it in 'outbox.channels'."),
    NOT_CALLED(381, Level.INFO, "The keys %s do not apply to the channels %s, whose methods Reactive Messaging calls.");

    private static final int MAX_TEXT = 500;

    @SuppressWarnings("ImmutableEnumChecker") // A Definition is a record of immutable values.
    private final Definition definition;

    ConsumerLog(int id, Level level, String format) {
        definition = new Definition("org.eeoutbox.consumer", id, level, format);
    }

    @Override
    public Definition definition() {
        return definition;
    }

    @Override
    public String format(@Nullable Object... parts) {
        return LogMessage.super.format(
                Arrays.stream(parts).map(ConsumerLog::printable).toArray());
    }

    /**
     * Shortens a value and reduces it to one line. Ids and types come from other producers, and must not forge or flood
     * log lines.
     */
    static String printable(@Nullable Object value) {
        return Log.oneLine(shortened(LogText.of(value)));
    }

    static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_TEXT));
    }
}
