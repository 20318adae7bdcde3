package org.eeoutbox.relay.consumer;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.ForwardingMetadata;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.eeoutbox.internal.tenant.TenantNames;

/** Shows a tenant as an attribute of an event that did not arrive with it. Immutable. */
public record WithTenant(EventMetadata event, String tenantName) implements ForwardingMetadata {

    /**
     * Returns an event with the given tenant as an attribute. The result keeps the event's broker details, and a {@link
     * RelayedEvent} remains one.
     */
    public static Envelope of(Envelope event, String tenant) {
        return event.metadata().tenant().filter(tenant::equals).isPresent()
                ? event
                : new Envelope(of(event.metadata(), tenant), event.payload());
    }

    private static EventMetadata of(EventMetadata event, String tenant) {
        if (event instanceof RelayedEvent relayed) {
            return new RelayedEvent(of(relayed.event(), tenant));
        }
        return new WithTenant(event, tenant);
    }

    @Override
    public Optional<String> attribute(String name) {
        return name.equals(TenantNames.ATTRIBUTE) ? Optional.of(tenantName) : event.attribute(name);
    }

    @Override
    public Map<String, String> attributes() {
        Map<String, String> all = new TreeMap<>(event.attributes());
        all.put(TenantNames.ATTRIBUTE, tenantName);
        return all;
    }
}
