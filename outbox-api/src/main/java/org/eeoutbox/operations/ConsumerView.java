package org.eeoutbox.operations;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** What has happened to one event at one consumer. Immutable; later releases may add methods. */
@NullMarked
public interface ConsumerView {

    /** Only {@link #PROCESSED} means that the effect has happened. Later releases may add others. */
    enum State {
        /** The inbox has the event's key, which was committed with the consumer's effect. */
        PROCESSED,
        /** The event's delivery has not ended, or its parked copy waits behind an earlier one. */
        WAITING,
        /** A copy is stored for this consumer, and will be tried. */
        PARKED,
        /** The event or its copy is not tried again until an operator decides. */
        QUARANTINED,
        /** The event or its copy is quarantined, and the aggregate has continued without it. */
        SKIPPED,
        /** An operator has deleted the event or its copy, and nothing shows that the consumer had processed it. */
        DISCARDED,
        /** The tables have no evidence; {@link ConsumerView#explanation} has the possible causes. */
        UNKNOWN
    }

    /**
     * Names the consumer.
     *
     * @return the value of its {@code @Idempotent}, or else its class's simple name; its method if only an error names it
     */
    String name();

    /**
     * Tells what the tables show.
     *
     * @return the state of the event's first processing; see also {@link #reprocessing}
     */
    State state();

    /**
     * Gives the evidence for the state, or says why there is none.
     *
     * @return one or two sentences for an operator
     */
    String explanation();

    /**
     * Tells since when the state holds.
     *
     * @return empty if unknown
     */
    Optional<Instant> since();

    /**
     * Gives the attempts and the last error. The tables keep them until the event is delivered or discarded.
     *
     * @return empty if none are stored
     */
    Optional<EventInfo.Failure> failure();

    /**
     * Gives the stack trace of {@link #failure}.
     *
     * @return empty if none is kept
     */
    Optional<String> stackTrace();

    /**
     * Gives the copy that was parked for this consumer. Repair, republish and discard take its id, and skip its aggregate.
     *
     * @return the undelivered one if there are several; empty if there is none, or if it was discarded
     */
    Optional<EventInfo> copy();

    /**
     * Names the earlier event or copy that this one waits for.
     *
     * @return empty if there is none
     */
    Optional<UUID> blockedBy();

    /**
     * Shows an operator's latest request to process the event again.
     *
     * @return what has become of that request, described like a first delivery; empty if there is none
     */
    Optional<ConsumerView> reprocessing();

    /**
     * Lists those of the {@linkplain EventView#actions event's actions} that concern only this consumer.
     *
     * @return newest first
     */
    List<AuditEntry> actions();

    /**
     * Tells whether the outbox calls this consumer itself, and can therefore reprocess events for it.
     *
     * @return false for one that only uses the inbox, such as a message-driven bean
     */
    default boolean typed() {
        return true;
    }
}
