package org.eeoutbox.jpa.operations.change;

import com.github.f4b6a3.uuid.UuidCreator;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.relay.HeaderLength;
import org.eeoutbox.jpa.store.History;
import org.eeoutbox.jpa.store.copies.RequestRows;
import org.eeoutbox.operations.EventInfo;

/** Stores the requests for a consumer's missed events, several with each statement. Used for one transaction. */
final class MissedRequests {

    /** With these limits, even the longest headers leave a statement below MariaDB's 16 MB. */
    private static final int EVENTS_PER_STATEMENT = 25;

    private static final int PAYLOAD_BYTES_PER_STATEMENT = 1 << 20;

    private final RequestRows rows;
    private final ConsumerTraces traces;
    private final List<EventInfo> requested = new ArrayList<>();
    private final List<String> passedOver = new ArrayList<>();

    MissedRequests(RequestRows rows, ConsumerTraces traces) {
        this.rows = rows;
        this.traces = traces;
    }

    /** Stores a request for each of the events, whose ids must differ. */
    void store(List<EventInfo> missed) throws SQLException {
        int from = 0;
        while (from < missed.size()) {
            int to = from;
            long bytes = 0;
            do {
                bytes += missed.get(to++).payloadBytes().orElse(0);
            } while (to < missed.size()
                    && to - from < EVENTS_PER_STATEMENT
                    && bytes + missed.get(to).payloadBytes().orElse(0) <= PAYLOAD_BYTES_PER_STATEMENT);
            storeTogether(missed.subList(from, to));
            from = to;
        }
    }

    private void storeTogether(List<EventInfo> missed) throws SQLException {
        Map<UUID, Instant> publishedAt = new HashMap<>();
        missed.forEach(event -> publishedAt.put(event.id(), event.since()));
        Map<UUID, OutboxEvent> found = History.findAll(rows.sql(), publishedAt);
        List<RequestRows.Request> requests = new ArrayList<>();
        for (EventInfo event : missed) {
            OutboxEvent row = found.get(event.id());
            if (row == null) {
                passedOver.add("their rows in the history are gone, damaged or from a newer release");
                continue;
            }
            UUID id = UuidCreator.getTimeOrderedEpoch();
            Map<String, String> headers = traces.followsParkedEvent(event)
                    ? ReprocessRequest.ofMissedAfterParked(id, row)
                    : ReprocessRequest.ofMissed(id, row);
            if (HeaderLength.fits(headers)) {
                requests.add(new RequestRows.Request(id, row, headers));
                requested.add(event);
            } else {
                passedOver.add("their headers leave no room for those of a request");
            }
        }
        rows.insertAll(requests, ReprocessRequest.CATCH_UP_FORMAT);
    }

    /** The events that have got a request, in order. */
    List<EventInfo> requested() {
        return requested;
    }

    /** A reason for each of the other events. */
    List<String> passedOver() {
        return passedOver;
    }
}
