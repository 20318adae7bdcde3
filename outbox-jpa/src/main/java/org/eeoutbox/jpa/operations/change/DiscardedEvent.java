package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.audit.SkippedCopy;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.state.Transitions.Unblocked;
import org.eeoutbox.operations.EventInfo;

/**
 * What the audit records of a discard. It is read before the row is deleted.
 *
 * @param origin for a parked copy, the id of its event
 * @param request whether the row is a request to reprocess
 */
record DiscardedEvent(LocatedEvent row, Optional<SkippedCopy> copy, Optional<String> origin, boolean request) {

    static DiscardedEvent read(Session session, LocatedEvent row) throws SQLException {
        Map<String, String> headers =
                Copies.isCopy(row.info()) ? session.events().headers(row.id()) : Map.of();
        return new DiscardedEvent(
                row,
                SkippedCopy.of(session, row.info()),
                Audit.originId(headers, row.aggregate()),
                ReprocessRequest.isMarked(headers));
    }

    Decision decision(Unblocked freed) {
        EventInfo event = row.info();
        Optional<ParkingChannel> parked = ParkingChannel.parse(event.aggregate().channel());
        String explanation = ReleasedSentences.discard(event)
                + parked.map(channel -> " to the consumer '" + channel.consumer() + "'")
                        .orElse("")
                + (freed.count() > 0 ? "; events unblocked: " + freed.describe() + "." : ".");
        if (parked.isPresent()) {
            explanation += " It was a " + (request ? "request to reprocess " : "parked copy of ")
                    + origin.map("event "::concat).orElse("an event") + ". Other consumers are not affected.";
        }
        return Decision.done(row, explanation).skipping(copy).withOrigin(origin).discarding(event);
    }
}
