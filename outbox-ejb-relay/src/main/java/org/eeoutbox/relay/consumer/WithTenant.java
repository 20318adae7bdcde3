package org.eeoutbox.relay.consumer;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.BrokerRecord;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.eeoutbox.internal.tenant.TenantNames;

/** Shows a tenant as an attribute of an event that did not arrive with it. Immutable. */
public final class WithTenant implements BrokerRecord {

    private final EventMetadata event;
    private final String tenant;

    private WithTenant(EventMetadata event, String tenant) {
        this.event = event;
        this.tenant = tenant;
    }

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
        return name.equals(TenantNames.ATTRIBUTE) ? Optional.of(tenant) : event.attribute(name);
    }

    @Override
    public Optional<String> header(String name) {
        return event.header(name);
    }

    @Override
    public Map<String, String> attributes() {
        Map<String, String> all = new TreeMap<>(event.attributes());
        all.put(TenantNames.ATTRIBUTE, tenant);
        return all;
    }

    @Override
    public Map<String, String> headers() {
        return event.headers();
    }

    @Override
    public Map<String, String> details() {
        return BrokerRecord.detailsOf(event);
    }
}
