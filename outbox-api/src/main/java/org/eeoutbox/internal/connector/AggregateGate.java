package org.eeoutbox.internal.connector;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A connector's queue of received messages, which releases one message per aggregate at a time. A subscriber goes on with
 * an aggregate after a nack, so any successor that it already had would overtake the redelivery. Not thread-safe.
 *
 * @param <T> the connector's message
 */
@NullMarked
public final class AggregateGate<T> {

    /** The attribute of an incoming channel that turns the gate on. */
    public static final String ATTRIBUTE = "hold-successors";

    private final Queue<T> ready = new ArrayDeque<>();
    private final Map<String, Queue<T>> successors = new HashMap<>();

    /** Starts empty. */
    public AggregateGate() {}

    /**
     * Finds the key by which typed consumers order an event, without the aggregate's type. It includes the tenant that
     * the event names.
     *
     * @param event a message's metadata
     * @return null if it has none
     */
    public static @Nullable String aggregateOf(EventMetadata event) {
        String key = keyOf(event);
        return key == null ? null : new QualifiedId(event.tenant(), key).stored();
    }

    /**
     * Finds the same key without the tenant.
     *
     * @param event a message's metadata
     * @return null if it has none
     */
    public static @Nullable String keyOf(EventMetadata event) {
        Optional<String> own = event.attribute("aggregatetype").flatMap(type -> event.aggregateId());
        return own.or(() -> event.attribute("partitionkey"))
                .or(() -> event.header("JMSXGroupID"))
                .or(event::aggregateId)
                .orElse(null);
    }

    /**
     * Appends a message.
     *
     * @param aggregate null for a message that waits for no other
     * @param message what {@link #poll} will return
     */
    public void add(@Nullable String aggregate, T message) {
        Queue<T> waiting = aggregate == null ? null : successors.putIfAbsent(aggregate, new ArrayDeque<>(1));
        (waiting == null ? ready : waiting).add(message);
    }

    /**
     * Releases an aggregate's next message. Call it once for each acked message.
     *
     * @param aggregate as it was passed to {@link #add}
     */
    public void acked(@Nullable String aggregate) {
        Queue<T> waiting = aggregate == null ? null : successors.get(aggregate);
        if (waiting != null && waiting.isEmpty()) {
            successors.remove(aggregate);
        } else if (waiting != null) {
            ready.add(waiting.remove());
        }
    }

    /**
     * Looks for a released message.
     *
     * @return whether {@link #poll} would return one
     */
    public boolean hasNext() {
        return !ready.isEmpty();
    }

    /**
     * Takes the next released message.
     *
     * @return null if there is none
     */
    public @Nullable T poll() {
        return ready.poll();
    }

    /** Drops all messages. */
    public void clear() {
        ready.clear();
        successors.clear();
    }
}
