package org.eeoutbox.jpa.operations.change;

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
import org.eeoutbox.jpa.store.state.Transitions.Unblocked;
import org.eeoutbox.operations.EventInfo;

/** What the audit records of a discard. It is read before the row is deleted. */
record DiscardedEvent(NamedEvent named) {

    /** Whether the row is a request to reprocess. */
    boolean isRequest() {
        return ReprocessRequest.isMarked(named.headers());
    }

    Decision decision(Unblocked freed) {
        EventInfo event = named.row();
        Optional<ParkingChannel> parked = ParkingChannel.parse(event.aggregate().channel());
        String rest = parked.map(channel -> " to the consumer '" + channel.consumer() + "'")
                        .orElse("")
                + (freed.count() > 0 ? "; events unblocked: " + freed.describe() + "." : ".");
        if (parked.isPresent()) {
            rest += (isRequest() ? " It was a request to reprocess the event." : "")
                    + " Other consumers are not affected.";
        }
        Optional<String> origin = Audit.originId(named.headers(), event.aggregate());
        UUID id = origin.flatMap(EventIds::parse).orElse(event.id());
        return new Decision(
                        /* done= */ true, ReleasedSentences.discard(id, event) + rest, event.aggregate(), event.id())
                .shownAs(named.name() + " is deleted and will not be sent" + rest)
                .skipping(SkippedCopy.of(named))
                .withOrigin(origin)
                .discarding(event);
    }
}
