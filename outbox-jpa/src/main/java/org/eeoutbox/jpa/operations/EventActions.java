package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.jpa.store.state.Transitions;
import org.eeoutbox.jpa.store.state.Transitions.Unblocked;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.AesGcmProtector;

/** What can be done with one event. Each first takes the shard's lock and then looks: another may have been faster. */
final class EventActions {

    private static final String PAUSE_TO_REPAIR = ". To repair this event, pause its channel first";

    private EventActions() {}

    static Decision republish(Session session, UUID id) throws SQLException {
        Optional<Row> row = locked(session, id);
        if (row.isEmpty() || !isGivenUp(row.get())) {
            return notQuarantined(session, id, row);
        }
        return republish(session, row.get());
    }

    /** The lock is held. An aggregate that has gone on must not be held up by what it left behind. */
    static Decision republish(Session session, Row row) throws SQLException {
        UUID id = row.info().id();
        boolean ordered = row.info().sequence().isPresent();
        boolean heldAt = ordered && Blocks.isHeldAt(session.sql(), row.aggregate(), id);
        String reason = ordered && !heldAt ? Waiting.REPLAY : Waiting.RETRY;
        session.transitions(row.shardId()).requeue(id, reason);
        return done(
                row,
                "Event " + id + " will be retried "
                        + session.soon(row.aggregate().channel())
                        + (heldAt
                                ? ", followed by its successors."
                                : ordered ? ", out of order: its aggregate has skipped it." : "."));
    }

    /** Also what the relay may try for ever. An event that its aggregate stands at is to be skipped first. */
    static Decision discard(Session session, UUID id) throws SQLException {
        Optional<Row> row = withdrawn(session, id, Optional.empty());
        if (row.isEmpty()
                || !isGivenUp(row.get())
                        && !waitsAlone(row.get().info())
                        && !isNext(row.get().info())) {
            return notQuarantined(session, id, row);
        }
        return discard(session, row.get());
    }

    /**
     * The event, locked, if it is in quarantine as it was seen there. What somebody has repaired since then is not, nor what
     * was sent again, also if it has been given up anew: that may have another cause.
     */
    static Optional<Row> stillGivenUp(Session session, Row seen) throws SQLException {
        return locked(session, seen.info().id())
                .filter(EventActions::isGivenUp)
                .filter(row -> row.info().since().equals(seen.info().since()));
    }

    private static boolean isGivenUp(Row row) {
        return row.info().state() == EventState.QUARANTINED;
    }

    /** The lock is held. */
    static Decision discard(Session session, Row row) throws SQLException {
        EventInfo event = row.info();
        UUID id = event.id();
        boolean heldAt = event.sequence().isPresent() && Blocks.isHeldAt(session.sql(), event.aggregate(), id);
        Transitions transitions = session.transitions(row.shardId());
        Optional<SkippedCopy> copy = new ParkedCopies(session.sql()).skipped(event);
        Optional<String> origin = new ParkedCopies(session.sql()).originId(event.aggregate(), id);
        transitions.discard(id, event.state());
        Unblocked freed = heldAt ? transitions.skip(event.aggregate(), id) : Unblocked.NONE;
        // A copy's sequence counts its consumer's parked events, and would be taken for the original's.
        boolean isCopy = ParkedCopies.isParked(event);
        return done(
                        row,
                        "Event " + id + " of type " + event.type()
                                + (event.sequence().isPresent() && !isCopy
                                        ? " with sequence " + event.sequence().getAsLong()
                                        : "")
                                + " is deleted and will not be sent"
                                + (freed.count() > 0 ? "; events unblocked: " + freed.describe() + "." : "."))
                .skipping(copy)
                .of(origin);
    }

    static Decision repair(Session session, UUID id, Repair repair, TenantUse tenants) throws SQLException {
        if (Finder.content(session.sql(), id)
                .filter(stored -> labelsClearTextAsEncrypted(repair, stored))
                .isPresent()) {
            return notDone(
                    id,
                    Optional.empty(),
                    "Event " + id + " would have the content type " + AesGcmProtector.CONTENT_TYPE
                            + " and a payload that is not encrypted. Encrypt it with AesGcmProtector.protect first.");
        }
        Optional<Row> row = withdrawn(session, id, Optional.of(Duration.ZERO));
        if (row.isEmpty()
                || !(isRepairable(row.get().info())
                        || session.isRelayPaused(row.get().aggregate().channel()))) {
            return notQuarantined(session, id, row);
        }
        List<String> assignments = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        if (repair.payloadChanges()) {
            assignments.add("payload = ?");
            values.add(repair.payload().orElse(null));
            changes.add("payload (" + size(row.get().info()) + " before, "
                    + repair.payload().map(bytes -> bytes.length + " bytes").orElse("none") + " now)");
        }
        repair.contentType().ifPresent(type -> {
            assignments.add("content_type = ?");
            values.add(type);
            changes.add("content type " + type);
        });
        if (repair.headers().isPresent() || !repair.headerChanges().isEmpty()) {
            Optional<String> column = Finder.content(session.sql(), id).flatMap(EventContent::headers);
            Map<String, String> stored = Headers.fromDamagedColumn(column.orElse(null));
            Map<String, String> merged = new TreeMap<>(repair.headers()
                    .map(given -> ParkedCopies.repairedHeaders(row.get().info(), stored, given))
                    .orElseGet(() -> intactHeaders(id, column)));
            merged.putAll(repair.headerChanges());
            repair.headerChanges().keySet().forEach(name -> merged.remove(name, ""));
            Map<String, String> withTenant =
                    new RepairedTenant(session.sql(), tenants, row.get().info()).addTo(merged, column);
            // Checks their size again.
            Map<String, String> headers = Repair.headers(withTenant).headers().orElseThrow();
            assignments.add("headers = ?");
            values.add(Headers.toColumn(headers));
            changes.add("headers " + headers.keySet());
            Set<String> removed = new TreeSet<>(stored.keySet());
            removed.removeAll(headers.keySet());
            if (!removed.isEmpty()) {
                changes.add("removed headers " + removed);
            }
        }
        if (isGivenUp(row.get())) {
            assignments.add("quarantined_at = CURRENT_TIMESTAMP");
        }
        if (!new RowUpdate(id, assignments, values)
                .apply(session.sql(), row.get().info().state())) {
            return notQuarantined(session, id, Optional.empty());
        }
        session.transitions(row.get().shardId()).announceRepair();
        return done(row.get(), "Event " + id + " was repaired: " + String.join(", ", changes) + ".");
    }

    private static Map<String, String> intactHeaders(UUID id, Optional<String> column) {
        try {
            return Headers.fromColumn(column.orElse(null));
        } catch (OutboxStoreException e) {
            throw new OutboxOperationException(
                    "The headers of event " + id + " are damaged; replace them all with --header or Repair.headers.");
        }
    }

    private static boolean labelsClearTextAsEncrypted(Repair repair, EventContent stored) {
        return repair.contentType().orElse(stored.contentType()).equals(AesGcmProtector.CONTENT_TYPE)
                && (repair.payloadChanges() ? repair.payload() : stored.payload())
                        .filter(payload -> !AesGcmProtector.isEnvelope(payload))
                        .isPresent();
    }

    private static boolean waitsAlone(EventInfo event) {
        return event.waiting()
                .filter(waiting -> event.sequence().isEmpty() || Waiting.REPLAY.equals(waiting.reason()))
                .isPresent();
    }

    /** It has not failed, so it is treated like the first pending event of an aggregate. */
    private static boolean isNext(EventInfo event) {
        return event.waiting()
                        .filter(waiting -> Waiting.RESUMING.equals(waiting.reason()))
                        .isPresent()
                || (event.failure().isPresent() && !event.hasFailed());
    }

    private static boolean isRepairable(EventInfo event) {
        return event.state() == EventState.QUARANTINED
                || isNext(event)
                || event.waiting()
                        .filter(waiting -> Waiting.RETRY.equals(waiting.reason()))
                        .isPresent();
    }

    private static String size(EventInfo event) {
        return event.payloadBytes().isPresent() ? event.payloadBytes().getAsInt() + " bytes" : "none";
    }

    private static Optional<Row> locked(Session session, UUID id) throws SQLException {
        Optional<Row> row = Finder.live(session.sql(), id);
        if (row.isEmpty()) {
            return row;
        }
        if (row.get().shard() != ScheduledEvents.SHARD) {
            session.lock(row.get().shardId());
        } else if (!session.lockScheduled(id)) {
            return locked(session, id);
        }
        return Finder.live(session.sql(), id);
    }

    /** Locked; a pending one that the relay may be trying in vain is now where failed ones are. */
    private static Optional<Row> withdrawn(Session session, UUID id, Optional<Duration> retryAfter)
            throws SQLException {
        Optional<Row> row = locked(session, id);
        if (row.isEmpty() || row.get().info().state() != EventState.PENDING) {
            return row;
        }
        session.transitions(row.get().shardId()).withdraw(id, retryAfter);
        return Finder.live(session.sql(), id);
    }

    private static Decision notQuarantined(Session session, UUID id, Optional<Row> row) throws SQLException {
        List<EventInfo> copies = row.isEmpty() ? new ParkedCopies(session.sql()).unpublished(id.toString()) : List.of();
        String parked = copies.isEmpty() ? "" : " Use the ID of a parked copy: " + ParkedCopies.list(copies) + ".";
        return notDone(id, row, "Event " + id + " " + whereIs(session, id, row) + "." + parked);
    }

    private static String whereIs(Session session, UUID id, Optional<Row> live) throws SQLException {
        Optional<Row> row = live.isPresent() ? live : Finder.anywhere(session.sql(), id);
        if (row.isEmpty()) {
            return "is not in the outbox" + Audit.discarded(session.sql(), id).orElse("");
        }
        EventInfo event = row.get().info();
        return switch (event.state()) {
            case PENDING ->
                "is pending and will be published "
                        + session.soon(event.aggregate().channel())
                        + ", after its aggregate's earlier events. If the first of them is stuck, repair or"
                        + " discard it" + PAUSE_TO_REPAIR;
            case WAITING ->
                "is not quarantined but waiting (" + waiting(event) + ")"
                        + (isRepairable(event) ? "" : PAUSE_TO_REPAIR);
            case QUARANTINED -> "is quarantined";
            case PUBLISHED -> "was published at " + event.since();
        };
    }

    private static String waiting(EventInfo event) {
        EventInfo.Waiting waiting = event.waiting().orElseThrow();
        return waiting.reason()
                + waiting.until().map(time -> ", due at " + time).orElse("");
    }

    private static Decision done(Row row, String explanation) {
        return new Decision(true, explanation, row.aggregate(), row.info().id());
    }

    private static Decision notDone(UUID id, Optional<Row> row, String explanation) {
        return new Decision(false, explanation, row.map(Row::aggregate).orElse(null), id);
    }
}
