package org.eeoutbox.jpa.inbox;

import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;

/** Counts deliveries, and logs those that an operator may want to know of. Safe for use by several threads. */
final class Deliveries implements InboxCounts, InboxOnlyConsumer.Source {

    private final Map<String, Map<Kind, LongAdder>> counts = new ConcurrentHashMap<>();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private final InboxOnlyFailures inboxOnly;
    private final InboxLog log;
    private final boolean withAggregate;

    /**
     * No deliveries yet.
     *
     * @param consumers those that are known
     * @param inboxOnly is told of each failure
     * @param nanoClock a monotonic clock in nanoseconds
     * @param withAggregate whether messages name an event's aggregate, which an erasure cannot remove from a log
     */
    Deliveries(
            Collection<String> consumers, InboxOnlyFailures inboxOnly, LongSupplier nanoClock, boolean withAggregate) {
        this.inboxOnly = inboxOnly;
        this.withAggregate = withAggregate;
        this.log = new InboxLog(nanoClock);
        consumers.forEach(this::counters);
    }

    private Map<Kind, LongAdder> counters(String consumer) {
        return counts.computeIfAbsent(consumer, name -> {
            Map<Kind, LongAdder> kinds = new EnumMap<>(Kind.class);
            for (Kind kind : Kind.values()) {
                kinds.put(kind, new LongAdder());
            }
            return kinds;
        });
    }

    void add(String consumer, Kind kind) {
        counters(consumer).get(kind).increment();
        if (kind == Kind.FAILED || kind == Kind.REJECTED) {
            failing.add(consumer);
            inboxOnly.add(consumer);
        } else if (kind != Kind.GAP && kind != Kind.INVERSION) {
            failing.remove(consumer);
        }
    }

    /** For a call that has returned in its caller's transaction. A rollback shows in the console, but in no metric. */
    void watchCommit(String consumer, TransactionSynchronizationRegistry registry) {
        counters(consumer);
        inboxOnly.addUnlessCommitted(consumer, registry);
    }

    @Override
    public List<InboxOnlyConsumer> inboxOnlyConsumers() {
        return inboxOnly.describe(consumers());
    }

    @Override
    public boolean isFailing(String consumer) {
        return failing.contains(consumer);
    }

    /** What was found out before anything was done. */
    void arrived(ReceivedEvent event, String consumer, Arrival arrival) {
        if (arrival != Arrival.IN_ORDER) {
            add(consumer, Kind.valueOf(arrival.name()));
            log.arrived(arrival, consumer, describe(event, consumer, arrival));
        }
    }

    /** Why an event is rejected. */
    String rejection(ReceivedEvent event, String consumer, Arrival arrival) {
        return describe(event, consumer, arrival) + " It is rejected (outbox.inbox." + consumer + ".order).";
    }

    private String describe(ReceivedEvent event, String consumer, Arrival arrival) {
        String what =
                switch (arrival) {
                    case GAP -> ReleasedSentences.gap(previous(event));
                    case INVERSION -> "arrived after its successors were processed";
                    case REPEAT -> "is a duplicate and is skipped";
                    case LATE_DUPLICATE -> "is a late duplicate and is skipped";
                    case UNORDERED_DUPLICATE, IN_ORDER -> "has been processed before and is skipped";
                };
        String number = event.position()
                .map(position -> ", sequence " + position.sequence() + aggregate(position) + ",")
                .orElse("");
        return "Event " + event.id() + number + " " + what + " (consumer '" + consumer + "').";
    }

    private static long previous(ReceivedEvent event) {
        return event.position().orElseThrow().previousSequence().orElse(0);
    }

    private String aggregate(Position position) {
        return withAggregate ? " of " + (position.aggregateType() + ' ' + position.aggregateId()).strip() : "";
    }

    @Override
    public Set<String> consumers() {
        return new TreeSet<>(counts.keySet());
    }

    @Override
    public long count(String consumer, Kind kind) {
        Map<Kind, LongAdder> kinds = counts.get(consumer);
        return kinds == null ? 0 : kinds.get(kind).sum();
    }
}
