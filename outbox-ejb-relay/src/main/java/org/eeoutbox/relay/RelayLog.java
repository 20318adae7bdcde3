package org.eeoutbox.relay;

import java.lang.System.Logger.Level;
import org.eeoutbox.internal.log.LogMessage;

/**
 * Every message that the relay logs, with the id by which an operator finds it in the documentation. The relay has the
 * ids from 200 to 299. No message holds a payload.
 */
public enum RelayLog implements LogMessage {
    /** The relay runs. */
    STARTED(200, Level.INFO, "Relay started for %s: %s per channel, batches of up to %s, a heartbeat every %s."),
    /** It has ended. */
    STOPPED(201, Level.INFO, "The relay has stopped."),
    /** Another part of the system publishes. */
    OFF(202, Level.INFO, "The relay is off ('outbox.relay=off'): events are stored and not published by this node."),
    /** Nothing to serve. */
    NO_CHANNELS(
            203,
            Level.INFO,
            "The relay has no channels. Annotate an event class with @Outboxed, or set 'outbox.channels'."),
    /** Allowed, but not good. */
    CHANNEL_SETTING(204, Level.WARNING, "%s"),
    /** Who takes the numbers. */
    METRICS(205, Level.INFO, "Exporting metrics through %s."),
    /** There is no backend for metrics. */
    NO_METRICS(
            260,
            Level.INFO,
            "No metrics are exported. To export them, enable MicroProfile Metrics, Micrometer, or MicroProfile "
                    + "Telemetry 2 with 'otel.sdk.disabled=false' and an exporter for metrics."
                    + " On Quarkus, add quarkus-micrometer-registry-prometheus."),
    /** Something outside the outbox publishes. */
    EXTERNAL(
            206,
            Level.INFO,
            "An external reader publishes ('outbox.relay=external'); this node stores events and "
                    + "moves them to the history once they are read."),
    /** The relay makes room for other clients. */
    BACKLOG_YIELDS(
            207,
            Level.INFO,
            "Other clients commit about %s transactions a second, so the backlog is drained for %s%% of the time"
                    + " ('outbox.relay.backlog-share'), in addition to as many events as arrive."),
    /** It was asked to, but cannot. */
    SHARE_WITHOUT_EFFECT(
            208,
            Level.WARNING,
            "'outbox.relay.backlog-share' has no effect, since %s. To limit the drain of a backlog otherwise, set"
                    + " 'outbox.channel.<name>.max-rate'."),
    RELEASE(225, Level.INFO, "This is EE Outbox %s."),
    NO_EARLY_STOP(
            226,
            Level.WARNING,
            "The outbox cannot stop its consumers before the application's EJBs on this version of the server: %s."
                    + " Let an EJB's exceptions propagate from your consumers, or a stop can lose their effects."
                    + " docs/reference/guards.md lists the versions on which it can."),
    THREADS_WITHHELD(
            227,
            Level.ERROR,
            "For %s, the server has ended each new thread of java:comp/DefaultManagedThreadFactory without running it,"
                    + " so this node may neither publish nor consume. GlassFish does that to an application whose name"
                    + " has a version, such as shop:2. Undeploy all its versions, and deploy it without a version."),
    THREADS_RUN_AGAIN(228, Level.INFO, "The server runs the outbox's threads again."),
    /** Found in the nodes' reports. */
    DESTINATIONS_DIFFER(
            229,
            Level.WARNING,
            "This node publishes the channel '%s' to '%s', but the node %s shares its tables and publishes it to '%s'. Each event"
                    + " reaches only one of the two. Unless you are moving the channel, stop the wrong node, and replay the events since its start."),
    NO_STARTUP(
            209,
            Level.WARNING,
            "This container has not fired CDI's Startup event, so the outbox runs its checks and starts its consumers now."
                    + " A check that fails is logged, and does not fail the deployment."),
    /** Sends fail. */
    SEND_FAILED(210, Level.WARNING, "Channel %s failed to send event %s: %s%s"),
    /** No send succeeds. */
    PAUSED(211, Level.WARNING, "Channel %s is unavailable; events stay in the outbox until it recovers: %s%s"),
    /** The channel is back. */
    RESUMED(212, Level.INFO, "Channel %s is available again."),
    /** The broker is slow. */
    HOLD_ENDED(
            213,
            Level.WARNING,
            "Channel %s has not acked %s of shard %s in time; the affected aggregates "
                    + "wait. Check that the broker is running, is not overloaded, and has the configured "
                    + "address. On a local channel, look for a slow consumer.%s"),
    /** A duplicate is likely. */
    ACKED_TOO_LATE(
            214, Level.WARNING, "Channel %s acked event %s after the send timeout; it may be published twice.%s"),
    /** A duplicate is likely. */
    SETTLED_ELSEWHERE(
            215,
            Level.WARNING,
            "%2$s events of channel %1$s were already settled, by another relay or before a "
                    + "connection failure; they may be published twice.%3$s"),
    /** An event failed through its own fault. */
    POSTPONED(216, Level.WARNING, "%s (attempts counted: %s); retrying in %s. Cause: %s%s"),
    /** An event was given up. */
    QUARANTINED(
            217,
            Level.ERROR,
            "%s and is in quarantine after %s (%s). Inspect it with 'outboxctl show %s', then retry, repair or discard it.%s"),
    /** A channel that had been given up works again. */
    RECONNECTED(
            218,
            Level.WARNING,
            "Reconnecting channel '%s': the connector cancelled it, stopped responding or never connected."),
    /** A connector's client could not be managed. */
    CONNECTOR_FAILED(
            219,
            Level.WARNING,
            "Cannot %s the client of channel '%s'. No event is lost. Check the cause, and that this version of"
                    + " the connector '%s' is supported.%s"),
    /** The database is away. */
    STORE_FAILED(220, Level.WARNING, "The relay cannot use the outbox tables and keeps trying: %s%s"),
    /** The database is back. */
    STORE_RECOVERED(221, Level.INFO, "The relay can use the outbox tables again."),
    /** Old rows stay. */
    RETENTION_FAILED(222, Level.WARNING, "%s"),
    /** The node's and the broker's clocks differ. */
    CLOCK_SKEW(
            223,
            Level.WARNING,
            "Topic '%s' rejects this node's timestamps, so records now get the broker's time. Synchronise the"
                    + " clocks. %s"),
    /** The outbox calls a connector itself. */
    DIRECT(224, Level.INFO, "Channel '%s' uses the connector '%s' directly, without Reactive Messaging."),
    /** A fault in the relay or its surroundings. */
    WORKER_FAILED(230, Level.ERROR, "Unexpected error in a worker of channel %s; the worker continues.%s"),
    /** The heartbeat went wrong. */
    HEARTBEAT_FAILED(231, Level.ERROR, "Unexpected error in the relay's heartbeat; the relay continues."),
    /** What watches the relay went wrong. */
    WATCH_FAILED(232, Level.WARNING, "The relay runs without %s, which failed to start."),
    /** The end of the grace. */
    STOPPED_UNANSWERED(
            240,
            Level.WARNING,
            "Channel %s is stopping with %s unacked events; they stay in the outbox and may be " + "published twice."),
    /** A key under {@code mp.messaging} is not read. */
    IGNORED_KEY(250, Level.WARNING, "%s"),
    /** Such a key is meant for encryption or authentication. */
    IGNORED_SECURITY_KEY(
            251, Level.ERROR, "%s This is a security setting: the connection may be unencrypted or unauthenticated."),
    /** The application lists a store. */
    STORE_ADDED(270, Level.INFO, "Store '%s' was added."),
    /** A listed store's database fails or hangs. */
    STORE_UNAVAILABLE(271, Level.WARNING, "Store '%s' is unavailable and will be retried; its events wait: %s%s"),
    /** A listed store's tables do not fit. */
    STORE_MISCONFIGURED(272, Level.ERROR, "Store '%s' cannot be used and will be checked again; its events wait: %s%s"),
    /** It works again. */
    STORE_AVAILABLE(273, Level.INFO, "Store '%s' is available again."),
    /** The application no longer lists a store. */
    STORE_REMOVED(274, Level.INFO, "Store '%s' was removed. %s"),
    /** A removed store still has events. */
    STORE_REMOVED_WITH_EVENTS(
            275,
            Level.WARNING,
            "Store '%s' was removed with %s unpublished events (%s pending, %s waiting, %s quarantined). They stay in"
                    + " its tables; list it again to publish them."),
    /** A removed store may still have events. */
    STORE_REMOVED_UNREAD(
            276,
            Level.WARNING,
            "Store '%s' was removed, and its unpublished events could not be counted. If it has any, list it again"
                    + " to publish them. Cause: %s"),
    /** The application's bean does not return. */
    STORE_LIST_HANGS(
            277,
            Level.WARNING,
            "Tenants.stores() has not returned for %s. Until it does, the last list of stores stays in force.");

    private final Definition definition;

    RelayLog(int id, Level level, String format) {
        definition = new Definition("org.eeoutbox.relay", id, level, format);
    }

    @Override
    public Definition definition() {
        return definition;
    }

    /** The same message, beginning with the name of the listed store that it is about. */
    public LogMessage inStore(String store) {
        return inStore(this, store);
    }

    /** The same for any message. */
    public static LogMessage inStore(LogMessage message, String store) {
        Definition definition = message.definition();
        Definition named = new Definition(
                definition.logger(),
                definition.id(),
                definition.level(),
                "Store '" + store.replace("%", "%%") + "': " + definition.format());
        return () -> named;
    }
}
