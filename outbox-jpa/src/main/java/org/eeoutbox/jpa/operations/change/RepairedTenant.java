package org.eeoutbox.jpa.operations.change;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.operations.EventInfo;

/**
 * Keeps the tenant in a repaired event's headers equal to the one in its aggregate id. A repair cannot change the id, on
 * which the event's shard, sequence and block depend.
 */
record RepairedTenant(Session session, EventInfo event) {

    private static final String OF_COPY = "ce." + TenantNames.ATTRIBUTE;

    /** Returns the headers to store, or throws an {@link OutboxOperationException} if they name another tenant. */
    Map<String, String> addTo(Map<String, String> given, Optional<String> column) throws SQLException {
        Map<String, String> stored = Headers.fromDamagedColumn(column.orElse(null));
        boolean parked = Copies.isCopy(event);
        String id = event.aggregate().id();
        Optional<String> named = QualifiedId.parse(id).tenant();
        boolean damaged = column.isPresent() && stored.isEmpty();
        // A copy that waits behind an event without a tenant has its tenant in the headers only.
        Optional<String> tenant = damaged
                ? (named.isPresent() && session.hasTenants() ? named : Optional.empty())
                : Optional.ofNullable(stored.get(parked ? OF_COPY : TenantNames.ATTRIBUTE))
                        .filter(name -> TenantNames.whyInvalid(name).isEmpty())
                        .filter(name -> parked || event.tenant().isPresent());
        for (String name : parked ? List.of(OF_COPY, TenantNames.ATTRIBUTE) : List.of(TenantNames.ATTRIBUTE)) {
            String value = given.getOrDefault(name, "");
            if (named.equals(Optional.of(value))) {
                tenant = Optional.of(value);
            } else if (!value.isEmpty() && !value.equals(stored.get(name))) {
                throw anotherTenant(name);
            }
        }
        if (tenant.isEmpty()) {
            return given;
        }
        OutboxMessage.Builder message = OutboxMessage.about("repaired", id).type("repaired");
        given.forEach(message::header);
        if (parked) {
            message.header(OF_COPY, tenant.get());
        }
        return message.extension(TenantNames.ATTRIBUTE, tenant.get()).build().headers();
    }

    private OutboxOperationException anotherTenant(String header) {
        return new OutboxOperationException("A repair cannot set the header '" + header + "' of event " + event.id()
                + ", because the tenant is part of the stored aggregate ID. "
                + (event.tenant().isPresent()
                        ? "Omit the header; the event keeps its tenant."
                        : "To give the event a tenant, let Tenants.derive find it, for example in a header of your"
                                + " own, and retry the event."));
    }
}
