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
 * A consumer's keys and sequences within its {@link KeyScope}, in one transaction. The rows of a separate scope are a stored format.
 *
 * <p>Such a scope adds a key of its own behind a marker, as {@link InboxKeys} does for a source. Release 6 knows only the shared key.
 * So an event that it has stored is a duplicate in every scope, and it repeats none that a scope has stored.
 *
 * <p>Release 6 may run before, beside and after this one, and neither may see a gap where the other has received an event. So an
 * aggregate has up to four sequences:
 *
 * <ul>
 *   <li>The scope's own.
 *   <li>The shared one of release 6, which every scope advances too.
 *   <li>The value at which the scopes have left the shared one. If that is higher now, release 6 has advanced it.
 *   <li>The floor, which is the last value that release 6 was found to have set. No scope waits for an event up to there.
 * </ul>
 */
@NullMarked
record ScopedInbox(InboxTable table, KeyScope scope) {

    // These stand where a channel's name does, which has no line break.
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

    /** Raises the aggregate's sequence to at least this one, and returns the value with which to compare the position. */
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
        // The floor may be that of a channel which is further ahead, so it makes no event late.
        OptionalLong floor = table.last(in(FLOOR, position));
        return isHigher(floor, own) ? OptionalLong.of(Math.min(floor.getAsLong(), position.sequence() - 1)) : own;
    }

    /** The highest sequence of the aggregate that has come in this scope, or to release 6. Changes nothing. */
    OptionalLong last(Position position) {
        OptionalLong shared = table.last(position);
        if (!scope.separate() || isHigher(shared, table.last(in(LEFT_AT, position)))) {
            return shared;
        }
        return Stream.of(scope.channel(), FLOOR)
                .flatMapToLong(each -> table.last(in(each, position)).stream())
                .max();
    }

    /** Lets those behind an event that has failed wait for it, also if it is the first of its aggregate that has come. */
    void miss(Position position) {
        if (!scope.separate()) {
            table.miss(position);
        } else if (position.previousSequence().isPresent() && last(position).isEmpty()) {
            advance(position, position.previousSequence().getAsLong());
        }
    }

    /** An event was rejected: its aggregate is not to be forgotten while others wait for the missing one. */
    void keep(Position position) {
        advance(position, 0);
    }

    private static boolean isHigher(OptionalLong one, OptionalLong other) {
        return one.isPresent() && (other.isEmpty() || one.getAsLong() > other.getAsLong());
    }

    /** The row keeps the aggregate's type and id, by which an erasure finds it. */
    private static Position in(String channel, Position position) {
        return new Position(
                ofChannel(position.source(), channel),
                position.aggregateType(),
                position.aggregateId(),
                position.sequence(),
                position.previousSequence());
    }
}
