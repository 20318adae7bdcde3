package org.eeoutbox.jpa.capture;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The kinds of events that this deployment has fired or appended since it started. Thread-safe. */
@NullMarked
@ApplicationScoped
public class FiredTypes {

    /** Types of appended messages may be computed. Later ones are not remembered. */
    private static final int MAX_KINDS = 10_000;

    private record Kind(
            String channel,
            String type,
            int version,
            @Nullable String subtype) {}

    private final Set<Kind> kinds = ConcurrentHashMap.newKeySet();

    /** For CDI. */
    protected FiredTypes() {}

    void add(String channel, OutboxMessage message) {
        Kind kind = kind(channel, message);
        if (!kinds.contains(kind) && kinds.size() < MAX_KINDS) {
            kinds.add(kind);
        }
    }

    /** Whether an event of the same type, version and subtype was among them. */
    public boolean contains(String channel, OutboxMessage message) {
        return kinds.contains(kind(channel, message));
    }

    private static Kind kind(String channel, OutboxMessage message) {
        return new Kind(
                channel, message.type(), message.version(), message.headers().get(Outboxed.SUBTYPE_HEADER));
    }
}
