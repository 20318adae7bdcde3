package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps other nodes from the events whose sends outlast their claim, if the destination tracks its sends. A reservation
 * is a postponement by the database's clock that is renewed while this node lives. Confined to one worker.
 */
@NullMarked
final class Reservations {

    private static final long RENEWAL_NANOS = 2_000_000_000;
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private final Destination destination;
    private final RelayContext relay;
    private final boolean enabled;

    /** A renewal may have to wait for one claim of this worker and for one lock of another. */
    private final Duration term;

    Reservations(Destination destination, RelayContext relay) {
        this.destination = destination;
        this.relay = relay;
        this.enabled = destination.tracksSends() && relay.store().canReserve();
        this.term = relay.config().maxHold().multipliedBy(2).plus(MARGIN);
    }

    /** Call it before the claim's transaction ends, with a commit or without. */
    void claimEnds(Batch batch) {
        if (batch.destination != null) {
            batch.destination.claimEnds();
        }
    }

    /** What to settle together with the outcome when a claim ends. */
    List<Failed> atEndOfClaim(Batch batch) {
        return enabled
                ? batch.sendsInFlight()
                        .filter(send -> send.state() == SendState.SENT)
                        .map(this::reservation)
                        .toList()
                : List.of();
    }

    private Failed reservation(Send send) {
        return new Failed(
                send.claimed, false, Failed.RUNNING, destination.progress(send.event), Optional.of(term), true);
    }

    /** What ends the reservation of a send that was given up, if it has one. Its event would otherwise wait for the whole term. */
    Optional<Failed> release(Send send) {
        return enabled && send.batch.phase() != Batch.Phase.CLAIMED
                ? Optional.of(new Failed(
                        send.claimed,
                        false,
                        Failed.RUNNING,
                        "It waits for its turn.",
                        Optional.of(Duration.ZERO),
                        true))
                : Optional.empty();
    }

    long untilDue(Batch batch, long now) {
        return enabled && batch.phase() != Batch.Phase.CLAIMED && batch.inFlight() > 0
                ? batch.reservedAt + RENEWAL_NANOS - now
                : Long.MAX_VALUE;
    }

    /** Renews the batch's reservations if they are due, and cancels the sends whose events are no longer theirs. */
    void renew(Batch batch) {
        long now = relay.clock().getAsLong();
        if (untilDue(batch, now) > 0) {
            return;
        }
        batch.reservedAt = now;
        List<Send> sends = batch.sendsInFlight().toList();
        Set<UUID> kept;
        try {
            kept = relay.store()
                    .reserve(
                            batch.shard.id,
                            sends.stream().map(this::reservation).toList());
        } catch (RuntimeException e) {
            relay.health().refused(e);
            return;
        }
        for (Send send : sends) {
            if (send.state() == SendState.SENT && !kept.contains(send.event.id())) {
                destination.cancel(send.event);
                batch.move(send, SendState.ABORTED);
                relay.listeners().tell(each -> each.aborted(send.event));
            }
        }
    }
}
