package org.eeoutbox.operations;

import jakarta.json.bind.annotation.JsonbCreator;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import org.eeoutbox.internal.tenant.QualifiedId;

/**
 * All about one event but what it carries.
 *
 * @param id the same at every delivery
 * @param state where it is
 * @param aggregate what it is about, and through which channel it leaves
 * @param type the name under which consumers know it
 * @param version the version of its payload's schema
 * @param sequence its place in the aggregate's own count; empty for an unordered event
 * @param payloadBytes how large its payload is; empty for a tombstone
 * @param occurredAt when it was fired
 * @param since when it was published, given up or, after that, repaired; {@code occurredAt} in the other states
 * @param waiting why and until when it waits; empty in the other states
 * @param failure its last failure; empty if there was none, or if it is pending or published
 * @param tenant the {@linkplain org.eeoutbox.spi.Tenants tenant} with which it is stored; empty if it has none
 */
public record EventInfo(
        UUID id,
        EventState state,
        AggregateKey aggregate,
        String type,
        int version,
        OptionalLong sequence,
        OptionalInt payloadBytes,
        Instant occurredAt,
        Instant since,
        Optional<Waiting> waiting,
        Optional<Failure> failure,
        Optional<String> tenant) {

    /**
     * The constructor that JSON-B uses.
     *
     * @param id its id
     * @param state where it is
     * @param aggregate its aggregate and channel
     * @param type its type
     * @param version the version of its payload's schema
     * @param sequence empty for an unordered event
     * @param payloadBytes empty for a tombstone
     * @param occurredAt when it was fired
     * @param since since when it is in its state
     * @param waiting why it waits, if it does
     * @param failure its last failure, if any
     * @param tenant its tenant, if any
     */
    @JsonbCreator
    public EventInfo {}

    /**
     * An event without a tenant.
     *
     * @param id its id
     * @param state where it is
     * @param aggregate its aggregate and channel
     * @param type its type
     * @param version the version of its payload's schema
     * @param sequence empty for an unordered event
     * @param payloadBytes empty for a tombstone
     * @param occurredAt when it was fired
     * @param since since when it is in its state
     * @param waiting why it waits, if it does
     * @param failure its last failure, if any
     */
    public EventInfo(
            UUID id,
            EventState state,
            AggregateKey aggregate,
            String type,
            int version,
            OptionalLong sequence,
            OptionalInt payloadBytes,
            Instant occurredAt,
            Instant since,
            Optional<Waiting> waiting,
            Optional<Failure> failure) {
        this(
                id,
                state,
                aggregate,
                type,
                version,
                sequence,
                payloadBytes,
                occurredAt,
                since,
                waiting,
                failure,
                Optional.empty());
    }

    /**
     * The aggregate's id as the application gave it. {@link #aggregate} has the stored form, which includes the tenant.
     *
     * @return such as {@code 42} for {@code acme/42}
     */
    public String plainAggregateId() {
        return QualifiedId.parse(aggregate.id(), tenant).plain();
    }

    /**
     * Distinguishes an error from a progress report. While an event waits for a slow call to end, or for a deployment that
     * knows its type, {@link #failure} has the kind {@code running} or {@code unknown-type} and describes that. The kind
     * {@code wrong-store} is no error either: the event's tenant has another store.
     *
     * @return whether {@link #failure} is present and describes an error
     */
    public boolean hasFailed() {
        return failure.filter(last -> waiting.isEmpty()
                        || !(last.kind().equals("running")
                                || last.kind().equals("unknown-type")
                                || last.kind().equals("wrong-store")))
                .isPresent();
    }

    /**
     * Why an event waits.
     *
     * @param reason {@code retry} after a failure, {@code retry-after} at its consumer's request,
     *     {@code circuit-open} while its consumer's circuit breaker is open,
     *     {@code blocked} behind another event of its aggregate,
     *     {@code scheduled} while it can be cancelled, {@code delayed}, {@code replay} to be sent once more, or {@code resuming} as the next event of an unblocked
     *     aggregate that is catching up, {@code running} during a consumer's slow call, or {@code unknown-type} until
     *     a deployment knows its type; later releases may add others
     * @param until when it is due, by the database's clock; empty if it waits for another event
     */
    public record Waiting(String reason, Optional<Instant> until) {}

    /**
     * A failure to send an event.
     *
     * @param attempts how often it was tried
     * @param kind what sort of failure the last one was
     * @param error what the last one said; in a list, the first {@value #LISTED_ERROR} characters
     */
    public record Failure(int attempts, String kind, String error) {

        /** How many characters of an error a list shows. */
        public static final int LISTED_ERROR = 500;
    }
}
