package org.eeoutbox.jpa.inbox.tenant;

import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.wiring.stores.CurrentStore;

/**
 * The store and tenant whose inbox records an event.
 *
 * @param schema the tables of the current tenant's store
 * @param tenant the name that keeps the event's keys apart from those of other tenants; empty if they need none
 */
public record TenantRecipient(Schema schema, Optional<String> tenant) {

    /**
     * Returns the current tenant and its store. A store that is not listed or has unusable tables counts as an outage,
     * so that the event is retried and never skipped.
     */
    public static TenantRecipient current(CurrentStore stores, String consumer) {
        try {
            CurrentStore.Scope scope = stores.get(() -> "The inbox of the consumer '" + consumer + "' was called");
            return new TenantRecipient(scope.store().schema(), scope.tenant());
        } catch (OutboxConfigurationException e) {
            throw new OutboxStoreException("The inbox cannot use the tenant's store. " + e.getMessage(), e);
        }
    }

    /**
     * Returns the recipient for one event, which has no tenant if an outbox produced the event. Such an event's id is
     * globally unique, and its position already includes the tenant if the producer numbers events per tenant.
     */
    public TenantRecipient of(EventMetadata event) {
        return tenant.isPresent() && isFromOutbox(event) ? new TenantRecipient(schema, Optional.empty()) : this;
    }

    /**
     * Whether an outbox produced the event. {@link ReceivedEvent} gives an id scope to every UUID that has a source,
     * except an outbox's.
     */
    private static boolean isFromOutbox(EventMetadata event) {
        String id = event.attribute("id").orElse(null);
        return event.attribute("source").isPresent()
                && event.attribute("aggregatetype").isPresent()
                && EventAttributes.read(event)
                        .filter(read -> read.id().equals(id) && read.idScope().isEmpty())
                        .isPresent();
    }

    /** Returns an event's position, with the aggregate id qualified by the tenant if there is one. */
    public Optional<Position> position(ReceivedEvent event) {
        return tenant.isEmpty() ? event.position() : event.position().map(each -> qualify(each, tenant.get()));
    }

    private static Position qualify(Position position, String tenant) {
        if (QualifiedId.belongsTo(position.aggregateId(), tenant)) {
            return position;
        }
        String id = QualifiedId.of(tenant, position.aggregateId()).storedOrHashed();
        return new Position(
                position.source(), position.aggregateType(), id, position.sequence(), position.previousSequence());
    }
}
