package org.eeoutbox.operations;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * What has happened to one event: its publication, and its fate at each consumer. It has neither payload nor headers.
 * Immutable; later releases may add methods.
 */
@NullMarked
public interface EventView {

    /** How far the event itself has come. No state says that a consumer has processed it. Later releases may add others. */
    enum State {
        /** It is ready to be published. */
        PENDING,
        /** It waits for a retry, an earlier event or its time. */
        WAITING,
        /** It is not tried again until an operator decides. */
        QUARANTINED,
        /** It is quarantined, and its aggregate has continued without it. */
        SKIPPED,
        /** An operator has deleted it before it was published. */
        DISCARDED,
        /** The broker has acked it, or its local delivery has ended, which includes parking it and dropping it. */
        PUBLISHED,
        /** It has reached a consumer here. It was fired elsewhere, or the history does not have it. */
        RECEIVED,
        /** Only the audit names it, as after retention or an erasure. */
        UNKNOWN
    }

    /**
     * Identifies the event.
     *
     * @return the id that consumers see, which need not be a UUID; the id of its parked copy if no other is known
     */
    String id();

    /**
     * Names its aggregate.
     *
     * @return empty if only the inbox has the event
     */
    Optional<AggregateRef> aggregate();

    /**
     * Names its channel.
     *
     * @return where it was fired, or else where it was received; empty if unknown
     */
    Optional<String> channel();

    /**
     * Names its type.
     *
     * @return empty if unknown
     */
    Optional<String> type();

    /**
     * Gives its producer's sequence.
     *
     * @return empty if it is unordered, or if that is unknown
     */
    OptionalLong sequence();

    /**
     * Tells when it was fired.
     *
     * @return empty if unknown
     */
    Optional<Instant> occurredAt();

    /**
     * Tells how far the event itself has come.
     *
     * @return the state of a replay, while there is one
     */
    State state();

    /**
     * Gives the event's row, with its attempts and its whole error.
     *
     * @return the row that {@link #state} describes; empty if these tables have none
     */
    Optional<EventInfo> stored();

    /**
     * Tells when it was last published.
     *
     * @return empty unless the history has it
     */
    Optional<Instant> publishedAt();

    /**
     * Names the earlier event that it waits for.
     *
     * @return empty if there is none
     */
    Optional<UUID> blockedBy();

    /**
     * Gives the stack trace of the failure in {@link #stored}.
     *
     * @return empty if none is kept
     */
    Optional<String> stackTrace();

    /**
     * Lists the consumers that the tables connect with the event's channel, without those that are known not to take its type.
     * No table lists all subscriptions, so others may exist.
     *
     * @return by name
     */
    List<ConsumerView> consumers();

    /**
     * Lists the operators' actions on the event and on its parked copies.
     *
     * @return newest first
     */
    List<AuditEntry> actions();
}
