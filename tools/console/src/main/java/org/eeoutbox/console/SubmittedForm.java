package org.eeoutbox.console;

import java.time.Instant;
import java.util.Optional;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.ReplayFilters;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Page;

/**
 * A submitted form. It has run before if the audit log has the same action, target and reason since the form was shown.
 *
 * <p>A redirect after the POST would stop neither a second click nor the reload of a page that streams its progress, and a used
 * token would need a session. The audit log is shared by all nodes, and commits with the change.
 *
 * @param shownAt by the database's clock
 */
record SubmittedForm(OperatorAction action, Parameters in, Instant shownAt) {

    static final String FIELD = "shownAt";

    /** What an erasure leaves of an aggregate's ID, also in its own entries. */
    private static final String ERASED = "[erased]";

    /** The newest audit entry of an earlier run. Empty for an action that is safe to repeat. */
    Optional<AuditEntry> earlierRun(OutboxInspection inspection) {
        if (in.flag("dryRun") || action.isRepeatable()) {
            return Optional.empty();
        }
        if (action == OperatorAction.REPROCESS) {
            return inspection.reprocessings(in.id(), in.required("consumer"), shownAt).stream()
                    .filter(this::hasReason)
                    .findFirst();
        }
        Optional<String> cursor = Optional.empty();
        do {
            Page<AuditEntry> page = inspection.audit(Optional.empty(), OutboxInspection.MAX_PAGE, cursor);
            for (AuditEntry entry : page.items()) {
                if (entry.at().isBefore(shownAt)) {
                    return Optional.empty();
                }
                if (hasAction(entry) && hasReason(entry) && hasTarget(entry)) {
                    return Optional.of(entry);
                }
            }
            cursor = page.next();
        } while (cursor.isPresent());
        return Optional.empty();
    }

    private boolean hasAction(AuditEntry entry) {
        OperatorAction auditedAs = action == OperatorAction.RETRY_FAILED ? OperatorAction.REPUBLISH : action;
        return auditedAs.path().startsWith(entry.action());
    }

    private boolean retriesMany() {
        return action == OperatorAction.RETRY_ALL || action == OperatorAction.RETRY_FAILED;
    }

    private boolean hasReason(AuditEntry entry) {
        return entry.reason().equals(in.required("reason"))
                || (action == OperatorAction.ERASE && entry.reason().contains(ERASED));
    }

    private boolean hasTarget(AuditEntry entry) {
        if (action == OperatorAction.PAUSE_CONSUMER || action == OperatorAction.RESUME_CONSUMER) {
            return entry.channel()
                    .equals(Optional.of(Parking.channel(in.required("channel"), in.required("consumer"))));
        }
        if (retriesMany() && (entry.channel().isEmpty() || isParkedForAnother(entry))) {
            return false;
        }
        if (action == OperatorAction.REPLAY && ReplayFilters.differ(entry, in.criteria(EventState.PUBLISHED))) {
            return false;
        }
        if (action.parameters().contains("id")) {
            return entry.eventId().equals(Optional.of(in.id()));
        }
        Optional<String> aggregateId = entry.aggregate()
                .map(AggregateKey::id)
                .filter(id -> action != OperatorAction.ERASE || !id.startsWith(ERASED));
        return agree(in.optional("channel"), entry.channel().map(this::asFiltered))
                && agree(in.optional("aggregateType"), entry.aggregate().map(AggregateKey::type))
                && agree(in.optional("aggregateId").map(this::stored), aggregateId);
    }

    /** A replay or a retry for a consumer is audited on the channel of its parked events. */
    private String asFiltered(String channel) {
        boolean parked = (action == OperatorAction.REPLAY || retriesMany())
                && (in.optional("consumer").isPresent()
                        || in.flag("includeParked")
                        || action == OperatorAction.RETRY_FAILED)
                && ParkingChannel.holds(channel, in.optional("channel"), in.optional("consumer"));
        return parked ? in.optional("channel").orElse(channel) : channel;
    }

    private boolean isParkedForAnother(AuditEntry entry) {
        return !agree(
                in.optional("consumer"),
                entry.channel().flatMap(ParkingChannel::parse).map(ParkingChannel::consumer));
    }

    private String stored(String aggregateId) {
        return in.optional("tenant")
                .map(tenant -> QualifiedId.of(tenant, aggregateId).stored())
                .orElse(aggregateId);
    }

    /** A replay may omit any filter, and its entries name an aggregate only if all events belong to one. */
    private static boolean agree(Optional<String> given, Optional<String> audited) {
        return given.isEmpty() || audited.isEmpty() || given.equals(audited);
    }
}
