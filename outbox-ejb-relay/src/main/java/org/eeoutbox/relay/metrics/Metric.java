package org.eeoutbox.relay.metrics;

import java.util.List;

/**
 * Every metric of the outbox. Names are those of OpenTelemetry and Micrometer; in Prometheus' text dots become
 * underscores, the unit follows the name, and {@code _total} ends a counter. No tag holds a payload or an aggregate's id.
 */
public enum Metric {
    /** Committed. */
    CAPTURED(Kind.COUNTER, "outbox.events.captured", "Events that this node has captured and committed", "channel"),
    /** Refused by capture. */
    REJECTED(Kind.COUNTER, "outbox.events.rejected", "Events rejected by fire or append", "reason"),
    /** Confirmed by the broker. */
    PUBLISHED(Kind.COUNTER, "outbox.events.published", "Events published by this node and acked", "channel"),
    /** Not confirmed. */
    FAILURES(Kind.COUNTER, "outbox.publish.failures", "Sends that were nacked or timed out", "channel", "kind"),
    /** To be tried again. */
    RETRIES(Kind.COUNTER, "outbox.events.retried", "Event-specific failures that will be retried", "channel"),
    /** Given up. */
    QUARANTINED(Kind.COUNTER, "outbox.events.quarantined", "Events quarantined by this node", "channel"),
    /** Sent again at an operator's request. */
    REPLAYED(Kind.COUNTER, "outbox.events.replayed", "Events replayed by this node and acked", "channel"),
    /** What may leave. */
    BACKLOG(Kind.GAUGE, "outbox.backlog", "Publishable events, cluster-wide", "channel"),
    /** Since when the first of them waits. */
    OLDEST_AGE(
            Kind.GAUGE_OF_SECONDS, "outbox.oldest.age", "Age of the oldest publishable event, cluster-wide", "channel"),
    /** What may not leave yet. */
    WAITING(Kind.GAUGE, "outbox.waiting", "Events that are not yet publishable, cluster-wide", "channel"),
    /** Aggregates that stand still. */
    BLOCKED(Kind.GAUGE, "outbox.blocked.aggregates", "Blocked aggregates, cluster-wide", "channel"),
    /** Events that have used five attempts or more, and are still being retried. */
    FAILING_EVENTS(Kind.GAUGE, "outbox.failing.events", "Retried events that keep failing, cluster-wide", "channel"),
    /** What waits for an operator. */
    QUARANTINE(Kind.GAUGE, "outbox.quarantine", "Events in quarantine, cluster-wide", "channel"),
    /** Paused by an operator. */
    PAUSED(Kind.GAUGE, "outbox.channel.paused", "1 while an operator has paused the channel", "channel"),
    /** Paused by the relay. */
    BREAKER(Kind.GAUGE, "outbox.breaker.open", "1 while the channel is unavailable to this node", "channel"),
    /** Stores that need an operator's attention. */
    STORES_FAILING(Kind.GAUGE, "outbox.stores.failing", "Listed stores that this node cannot use"),
    /** As after a rename. The log names the channels. */
    UNSERVED(Kind.GAUGE, "outbox.unserved.events", "Overdue events of channels that no relay has, cluster-wide"),
    /** From the nodes' reports. */
    CONFLICTS(
            Kind.GAUGE,
            "outbox.destination.conflicts",
            "Running nodes that publish the channel to another destination than this node",
            "channel"),
    /** From the nodes' reports and their record of rolling releases. */
    MISSED(
            Kind.GAUGE,
            "outbox.missed.events",
            "1 while consumers are known to have missed events of the channel",
            "channel"),
    /** From the nodes' record of rolling releases. */
    POSSIBLY_MISSED(
            Kind.GAUGE,
            "outbox.possibly.missed.events",
            "1 while a consumer has missed events of the channel, unless it is another one renamed",
            "channel"),
    /** Set by the adaptive throttle. */
    THROTTLE_LIMIT(
            Kind.GAUGE,
            "outbox.throttle.limit",
            "Events per second at which this node may drain backlogs; 0 for no limit"),
    /** From the commit to the confirmation. */
    LATENCY(
            Kind.TIMER,
            "outbox.commit.to.ack",
            "Time from commit to ack, for events captured and published by this node",
            "channel"),
    /** From the hand-over to the confirmation. */
    SEND_TIME(Kind.TIMER, "outbox.send", "Time from send to ack", "channel"),
    /** How much a claim reads. */
    BATCH_SIZE(Kind.DISTRIBUTION, "outbox.batch.size", "Events per non-empty claim", "channel"),
    /** What consumers have met; read when it is asked for, so its kind is that of what is read. */
    INBOX(
            Kind.GAUGE,
            "outbox.inbox.deliveries",
            "Deliveries to this node's consumers since startup, by outcome",
            "consumer",
            "kind"),
    /** Whether somebody has to look after a consumer. */
    CONSUMER_FAILING(
            Kind.GAUGE,
            "outbox.consumer.failing",
            "1 while the last delivery to the consumer has failed, or a call has been running for a minute",
            "consumer"),
    /** From the nodes' reports. */
    CONSUMER_MISSING(
            Kind.GAUGE,
            "outbox.consumer.missing",
            "1 while no node runs the consumer, cluster-wide",
            "channel",
            "consumer"),
    /** From the start of a call to its end, whatever the outcome. */
    CALL_TIME(Kind.TIMER, "outbox.consumer.call", "Duration of a consumer's calls", "channel", "consumer"),
    /** From the event's time to the end of a successful call. */
    CONSUMER_LAG(
            Kind.TIMER,
            "outbox.consumer.lag",
            "Time from an event's occurrence until the consumer has processed it",
            "channel",
            "consumer"),
    /** Only for the outbox's own connectors, which have evidence. */
    RECEIVING(
            Kind.GAUGE,
            "outbox.consumer.receiving",
            "1 while the broker answers the incoming channel on this node, otherwise 0",
            "channel"),
    /** Counted in offsets, of which some may have held no record. */
    RECORDS_LOST(
            Kind.COUNTER,
            "outbox.consumer.records.lost",
            "Records that the broker deleted before the incoming channel had read them",
            "channel"),
    /** From a partition's first unfinished record to its end; only while this node owns it. */
    PARTITION_LAG(
            Kind.GAUGE,
            "outbox.consumer.partition.lag",
            "Offsets from a partition's first unfinished record to its end",
            "channel",
            "topic",
            "partition"),
    /** Since a broker's message first failed, or its consumer asked for a wait. */
    RETRY_AGE(
            Kind.GAUGE_OF_SECONDS,
            "outbox.consumer.retry.age",
            "How long the oldest unacked message has been failing or waiting for a retry on this node",
            "channel"),
    /** Dropped without a call. */
    RETIRED(
            Kind.COUNTER,
            "outbox.consumer.retired",
            "Events and parked copies that this node has dropped because their tenant is retired",
            "channel"),
    /** As this node has last read it. */
    CONSUMER_PAUSED(
            Kind.GAUGE, "outbox.consumer.paused", "1 while an operator has paused the consumer", "channel", "consumer"),
    /** On this node, for any tenant. */
    CONSUMER_DIVERTED(
            Kind.GAUGE,
            "outbox.consumer.diverted",
            "1 while the consumer's new events are parked without a call, because it hangs or is slow",
            "channel",
            "consumer"),
    /** On this node, for any tenant. */
    CONSUMER_CIRCUIT_OPEN(
            Kind.GAUGE,
            "outbox.consumer.circuit.open",
            "1 while the consumer's circuit breaker is open",
            "channel",
            "consumer"),
    /** On this node. */
    CONSUMER_STOPPING_CALLS(
            Kind.GAUGE,
            "outbox.consumer.stopping.calls",
            "Calls that do not return and have stopped the consumer; 0 while it can still be called",
            "channel",
            "consumer"),
    /** Calls that are still running. */
    SLOW_CALLS(
            Kind.GAUGE,
            "outbox.consumer.slow.calls",
            "Running calls that have outlasted slow-after",
            "channel",
            "consumer"),
    /** Whether the adapter is at work. */
    LOG_FOLLOWED(Kind.GAUGE, "outbox.log.followed", "1 while this node streams the WAL"),
    /** What is to be read. */
    LOG_LAG(Kind.GAUGE, "outbox.log.lag.bytes", "Bytes of WAL that this node has not confirmed"),
    /** What cannot be removed. */
    LOG_RETAINED(Kind.GAUGE, "outbox.log.retained.bytes", "Bytes of WAL retained for the replication slot"),
    /** What is being worked on. */
    LOG_DELAY(Kind.GAUGE_OF_SECONDS, "outbox.log.delay", "How long WAL has been waiting to be processed"),
    /** How the log is kept. */
    LOG_WAL(Kind.GAUGE, "outbox.log.wal", "1 for the replication slot's current wal_status", "status");

    /** How a metric moves. */
    public enum Kind {
        /** It only grows. */
        COUNTER,
        /** It is what it is. */
        GAUGE,
        /** The same, in seconds. */
        GAUGE_OF_SECONDS,
        /** Many times, given in nanoseconds and shown in seconds. */
        TIMER,
        /** Many whole numbers. */
        DISTRIBUTION
    }

    private static final double NANOS_OF_SECOND = 1e9;

    /** Upper bounds in nanoseconds: from a broker next door to one that is not well. */
    private static final long[] TIMES = {
        5_000_000L,
        10_000_000L,
        25_000_000L,
        50_000_000L,
        100_000_000L,
        250_000_000L,
        500_000_000L,
        1_000_000_000L,
        2_500_000_000L,
        5_000_000_000L,
        10_000_000_000L,
        60_000_000_000L
    };

    private static final long[] SIZES = {1, 2, 5, 10, 20, 50, 100, 200, 500, 1000};

    private final Kind kind;
    private final String id;
    private final String description;
    private final List<String> tags;

    Metric(Kind kind, String id, String description, String... tags) {
        this.kind = kind;
        this.id = id;
        this.description = description;
        this.tags = List.of(tags);
    }

    /**
     * How it moves.
     *
     * @return the kind
     */
    public Kind kind() {
        return kind;
    }

    /**
     * Its name.
     *
     * @return words, separated by dots
     */
    public String id() {
        return id;
    }

    /**
     * What it says.
     *
     * @return a phrase
     */
    public String description() {
        return description;
    }

    /**
     * The names of its tags.
     *
     * @return none or more, in the order in which their values are given
     */
    public List<String> tags() {
        return tags;
    }

    /**
     * Its unit.
     *
     * @return {@code true} if that is seconds; otherwise it is a number of things, or no unit at all
     */
    public boolean inSeconds() {
        return kind == Kind.GAUGE_OF_SECONDS || kind == Kind.TIMER;
    }

    /**
     * The upper bounds of its buckets, in what is recorded; above the last is one more bucket.
     *
     * @return empty for what is neither a timer nor a distribution
     */
    public long[] bounds() {
        return switch (kind) {
            case TIMER -> TIMES.clone();
            case DISTRIBUTION -> SIZES.clone();
            default -> new long[0];
        };
    }

    /**
     * A recorded number as it is shown.
     *
     * @param recorded such as a bound
     * @return seconds, or the number itself
     */
    public double shown(long recorded) {
        return kind == Kind.TIMER ? recorded / NANOS_OF_SECOND : recorded;
    }
}
