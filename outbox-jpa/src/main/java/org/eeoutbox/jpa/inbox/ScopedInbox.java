package org.eeoutbox.jpa.inbox;

import static org.eeoutbox.jpa.store.InboxKeyNames.BY_CHANNEL;
import static org.eeoutbox.jpa.store.InboxKeyNames.MARKED;
import static org.eeoutbox.jpa.store.InboxKeyNames.ofChannel;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.jspecify.annotations.NullMarked;

/**
 * Reads and writes a consumer's inbox keys and sequences within its {@link KeyScope}, in one transaction. The rows of a
 * separate scope are a stored format, and must stay compatible.
 *
 * <p>A separate scope stores the shared key, a marker and a key of its own, as {@link InboxKeys} does for a source.
 * Rows from release 6 and earlier have only the shared key, and are duplicates in every scope.
 *
 * <p>A scope must not see a gap where an event was stored without a scope. So an aggregate has up to four sequences:
 *
 * <ul>
 *   <li>The scope's own sequence.
 *   <li>The shared sequence, which every scope advances too.
 *   <li>The shared sequence's value when a scope last wrote it. If the shared sequence is higher now, an event
 *       without a scope has advanced it.
 *   <li>The floor, which is the last value that such an event was found to have set. No scope waits for an event at or
 *       below the floor.
 * </ul>
 *
 * <p>On a local channel the inbox reports no gaps, since the relay preserves the order, and other deployments may
 * consume some of the events.
 */
@NullMarked
record ScopedInbox(InboxTable table, KeyScope scope) {

    // Pseudo channel names for two bookkeeping sequences. No real channel name contains a line break.
    private static final String LEFT_AT = "\nleft at";
    private static final String FLOOR = "\nfloor";

    /** Records a delivery, and checks its order if a position is given. */
    Arrival receive(ReceivedEvent event, Optional<Position> position, Optional<String> tenant) {
        if (scope.equals(KeyScope.SHARED)) {
            return InboxKeys.receive(table, event, position, tenant);
        }
        ReceivedEvent shared = InboxKeys.decidingKey(table, event, tenant);
        ReceivedEvent own = ReceivedEvent.of(ofChannel(shared.id(), scope.channel()));
        Position marker = new Position(BY_CHANNEL, "", shared.id(), MARKED, OptionalLong.empty());
        if (scope.separate() && InboxKeys.isMarked(table, shared, marker)) {
            Arrival arrival = table.receive(own);
            return position.isEmpty() ? arrival : place(position.get(), arrival.isDuplicate());
        }
        Arrival arrival = position.isPresent() ? table.receive(shared, position.get()) : table.receive(shared);
        // A bean that has since been removed or renamed may have got the event first.
        boolean ofAnother = arrival.isDuplicate() && table.last(marker).orElse(0) == MARKED;
        return ofAnother ? table.receive(own) : arrival;
    }

    private Arrival place(Position position, boolean duplicate) {
        return duplicate
                ? Arrival.ofKnown(position, table.last(in(scope.channel(), position)))
                : Arrival.ofNew(position, advance(position, position.sequence()));
    }

    /**
     * Records an operator's request to process an event again. The event's own keys are stored too, in case they have expired
     * or its copy was discarded. Its aggregate's sequence stays as it is, but is locked, so that the call overlaps with no other
     * of that aggregate.
     */
    Arrival receiveAgain(ReceivedEvent event, Optional<Position> position, Optional<String> tenant, UUID request) {
        receive(event, Optional.empty(), tenant);
        position.ifPresent(table::lockIfKnown);
        return table.receive(ReceivedEvent.of(ReprocessRequest.inboxKey(request)));
    }

    /**
     * Raises the aggregate's stored sequence to at least {@code sequence}. Returns the earlier value, against which the
     * event's order is checked.
     */
    OptionalLong advance(Position position, long sequence) {
        OptionalLong shared = table.advance(position, sequence);
        if (!scope.separate()) {
            return shared;
        }
        OptionalLong leftAt = table.advance(in(LEFT_AT, position), Math.max(sequence, shared.orElse(sequence)));
        if (isHigher(shared, leftAt)) {
            table.advance(in(FLOOR, position), shared.getAsLong());
        }
        OptionalLong own = table.advance(in(scope.channel(), position), sequence);
        if (own.isPresent() && Arrival.ofNew(position, own) != Arrival.GAP) {
            return own;
        }
        // The floor may come from a channel that is further ahead, so it is capped to keep this event from counting as
        // late.
        OptionalLong floor = table.last(in(FLOOR, position));
        return isHigher(floor, own) ? OptionalLong.of(Math.min(floor.getAsLong(), position.sequence() - 1)) : own;
    }

    /** Reads the aggregate's highest sequence that was received in this scope or without a scope. */
    OptionalLong last(Position position) {
        OptionalLong shared = table.last(position);
        if (!scope.separate() || isHigher(shared, table.last(in(LEFT_AT, position)))) {
            return shared;
        }
        return Stream.of(scope.channel(), FLOOR)
                .flatMapToLong(each -> table.last(in(each, position)).stream())
                .max();
    }

    /**
     * Records that an event has failed, so that its successors are seen to follow a gap even if the inbox did not know
     * the aggregate yet.
     */
    void miss(Position position) {
        if (!scope.separate()) {
            table.miss(position);
        } else if (position.previousSequence().isPresent() && last(position).isEmpty()) {
            advance(position, position.previousSequence().getAsLong());
        }
    }

    /**
     * Touches the aggregate's sequence after an event was rejected, so that retention does not delete it while events
     * wait for a missing predecessor.
     */
    void keep(Position position) {
        advance(position, 0);
    }

    private static boolean isHigher(OptionalLong one, OptionalLong other) {
        return one.isPresent() && (other.isEmpty() || one.getAsLong() > other.getAsLong());
    }

    /**
     * Returns the position under which one channel's sequence is stored. The aggregate's type and id are unchanged, so
     * that an erasure finds the row.
     */
    private static Position in(String channel, Position position) {
        return new Position(
                ofChannel(position.source(), channel),
                position.aggregateType(),
                position.aggregateId(),
                position.sequence(),
                position.previousSequence());
    }
}
