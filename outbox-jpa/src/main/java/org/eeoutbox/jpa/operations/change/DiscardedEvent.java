package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.audit.NamedEvent;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.audit.SkippedCopy;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.state.Transitions.Unblocked;
import org.eeoutbox.operations.EventInfo;

/**
 * What the audit records of a discard. It is read before the row is deleted.
 *
 * @param request whether the row is a request to reprocess
 */
record DiscardedEvent(LocatedEvent row, Optional<SkippedCopy> copy, NamedEvent named, boolean request) {

    static DiscardedEvent read(Session session, LocatedEvent row) throws SQLException {
        NamedEvent named = NamedEvent.read(session, row.info());
        return new DiscardedEvent(
                row, SkippedCopy.of(session, row.info()), named, ReprocessRequest.isMarked(named.headers()));
    }

    Decision decision(Unblocked freed) {
        EventInfo event = row.info();
        Optional<ParkingChannel> parked = ParkingChannel.parse(event.aggregate().channel());
        String rest = parked.map(channel -> " to the consumer '" + channel.consumer() + "'")
                        .orElse("")
                + (freed.count() > 0 ? "; events unblocked: " + freed.describe() + "." : ".");
        if (parked.isPresent()) {
            rest += (request ? " It was a request to reprocess the event." : "") + " Other consumers are not affected.";
        }
        Optional<String> origin = Audit.originId(named.headers(), row.aggregate());
        UUID id = origin.flatMap(EventIds::parse).orElse(row.id());
        return Decision.done(row, ReleasedSentences.discard(id, event) + rest)
                .shownAs(named.name() + " is deleted and will not be sent" + rest)
                .skipping(copy)
                .withOrigin(origin)
                .discarding(event);
    }
}
