package org.eeoutbox.jpa.operations.change;

import static org.eeoutbox.jpa.schema.EventColumns.ALL;

import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.AuditLog;
import org.eeoutbox.jpa.operations.audit.AuditRecord;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.spi.AesGcmProtector;

/** Writes a repair into the row of an unpublished event, which keeps its state and position. */
record EventRepair(Session session, Repair repair) {

    private static final String BY_ID = " WHERE id = ?";

    boolean labelsClearTextAsEncrypted(UUID id) throws SQLException {
        EventContent stored = session.events().content(id).orElse(null);
        return stored != null
                && repair.contentType().orElse(stored.contentType()).equals(AesGcmProtector.CONTENT_TYPE)
                && (repair.payloadChanges() ? repair.payload() : stored.payload())
                        .filter(payload -> !AesGcmProtector.isEnvelope(payload))
                        .isPresent();
    }

    /** Whether the repair was prepared for other content than the event has now, and would change it. The caller holds the shard's lock. */
    boolean isOutdated(EventInfo event) throws SQLException {
        Optional<String> expected = repair.expectedFingerprint();
        return expected.isPresent()
                && !expected.equals(session.events().content(event.id()).map(EventContent::fingerprint))
                && !changesNothing(event);
    }

    /** A sentence for a repair without a condition, whose operator may not know of an earlier one; otherwise an empty text. */
    String noteOnEarlierRepair(UUID id) throws SQLException {
        boolean replaces = repair.payloadChanges() || repair.headers().isPresent();
        if (!replaces || repair.expectedFingerprint().isPresent()) {
            return "";
        }
        return lastRepair(id)
                .map(earlier -> " This replaces content that was already repaired " + earlier + ".")
                .orElse("");
    }

    /** Such as "by alice at 2026-03-01T14:30:00Z"; empty if the audit log has no repair of the event. */
    Optional<String> lastRepair(UUID id) throws SQLException {
        AuditLog audit = new AuditLog(session);
        Fragment repairs = Fragment.of("event_id = ? AND at >= ? AND action = 'repair'", id, EventIds.earliest(id));
        return audit.read(repairs.and(audit.isDone()), 1).stream()
                .map(AuditRecord::entry)
                .map(entry -> "by " + entry.actor() + " at " + entry.at().truncatedTo(ChronoUnit.SECONDS))
                .findFirst();
    }

    /** Whether the event already has the new content. Replacing damaged headers is always a change. */
    boolean changesNothing(EventInfo event) throws SQLException {
        EventContent stored = session.events().content(event.id()).orElse(null);
        if (stored == null || !repair.contentType().orElse(stored.contentType()).equals(stored.contentType())) {
            return false;
        }
        if (repair.payloadChanges()
                && !Arrays.equals(
                        repair.payload().orElse(null), stored.payload().orElse(null))) {
            return false;
        }
        if (repair.headers().isEmpty() && repair.headerChanges().isEmpty()) {
            return true;
        }
        Map<String, String> before;
        try {
            before = Headers.fromColumn(stored.headers().orElse(null));
        } catch (OutboxStoreException damaged) {
            return false;
        }
        return headers(event, stored.headers(), before).equals(before);
    }

    /** The caller holds the shard's lock. Returns a list of the changes, or nothing if a late ack has removed the row. */
    Optional<String> applyTo(EventInfo event) throws SQLException {
        List<Fragment> assignments = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        if (repair.payloadChanges()) {
            assignments.add(Fragment.of("payload = ?", (Object) repair.payload().orElse(null)));
            String before =
                    event.payloadBytes().isPresent() ? event.payloadBytes().getAsInt() + " bytes" : "none";
            changes.add("payload (" + before + " before, "
                    + repair.payload().map(bytes -> bytes.length + " bytes").orElse("none") + " now)");
        }
        repair.contentType().ifPresent(type -> {
            assignments.add(Fragment.of("content_type = ?", type));
            changes.add("content type " + type);
        });
        if (repair.headers().isPresent() || !repair.headerChanges().isEmpty()) {
            Optional<String> column = session.events().content(event.id()).flatMap(EventContent::headers);
            Map<String, String> stored = Headers.fromDamagedColumn(column.orElse(null));
            Map<String, String> headers = headers(event, column, stored);
            assignments.add(Fragment.of("headers = ?", Headers.toColumn(session.sql(), headers)));
            changes.add(describeChanges(stored, headers));
        }
        if (event.state() == EventState.QUARANTINED) {
            assignments.add(Fragment.of("quarantined_at = CURRENT_TIMESTAMP"));
        }
        return update(event, Fragment.join(", ", assignments))
                ? Optional.of(String.join(", ", changes))
                : Optional.empty();
    }

    private static String describeChanges(Map<String, String> before, Map<String, String> after) {
        Map<String, String> changed = new TreeMap<>(after);
        before.forEach(changed::remove);
        Set<String> removed = new TreeSet<>(before.keySet());
        removed.removeAll(after.keySet());
        if (removed.isEmpty()) {
            return "headers " + changed.keySet();
        }
        return (changed.isEmpty() ? "" : "headers " + changed.keySet() + ", ") + "removed headers " + removed;
    }

    private Map<String, String> headers(EventInfo event, Optional<String> column, Map<String, String> stored)
            throws SQLException {
        Map<String, String> merged = new TreeMap<>(repair.headers()
                .map(given -> Copies.isCopy(event) ? withAttributes(stored, given) : given)
                .orElseGet(() -> intactHeaders(event.id(), column)));
        merged.putAll(repair.headerChanges());
        repair.headerChanges().keySet().forEach(name -> merged.remove(name, ""));
        // Repair checks their size again.
        return Repair.headers(new RepairedTenant(session, event).addTo(merged, column))
                .headers()
                .orElseThrow();
    }

    /** Without its attributes a copy would reach no consumer method, so they stay unless the repair replaces or empties them. */
    private static Map<String, String> withAttributes(Map<String, String> stored, Map<String, String> given) {
        Map<String, String> headers = new TreeMap<>(stored);
        headers.keySet().removeIf(name -> !ParkingChannel.isMetadata(name));
        headers.putAll(given);
        given.keySet().stream().filter(ParkingChannel::isMetadata).forEach(name -> headers.remove(name, ""));
        return headers;
    }

    private static Map<String, String> intactHeaders(UUID id, Optional<String> column) {
        try {
            return Headers.fromColumn(column.orElse(null));
        } catch (OutboxStoreException e) {
            throw new OutboxOperationException(
                    "The headers of event " + id + " are damaged; replace them all with --header or Repair.headers.");
        }
    }

    private boolean update(EventInfo event, Fragment assignments) throws SQLException {
        Sql sql = session.sql();
        UUID id = event.id();
        if (event.state() != EventState.PENDING) {
            return update(StateTable.of(event.state()), assignments, id);
        }
        // Operators may not update outbox_event, so the row makes a round trip within the transaction.
        sql.update(
                "INSERT INTO outbox_waiting (" + ALL + ", reason) SELECT " + ALL + ", '" + Waiting.BLOCKED
                        + "' FROM outbox_event" + BY_ID,
                id);
        boolean found = sql.update("DELETE FROM outbox_event" + BY_ID, id) > 0;
        if (found) {
            update(StateTable.WAITING, assignments, id);
            sql.update("INSERT INTO outbox_event (" + ALL + ") SELECT " + ALL + " FROM outbox_waiting" + BY_ID, id);
        }
        sql.update("DELETE FROM outbox_waiting" + BY_ID, id);
        return found;
    }

    private boolean update(StateTable table, Fragment assignments, UUID id) throws SQLException {
        return session.sql()
                        .update(Fragment.of("UPDATE " + table.tableName() + " SET ")
                                .append(assignments)
                                .append(BY_ID, id))
                > 0;
    }
}
