package org.eeoutbox.console;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.Tenants;

/** The beans behind the console, or their view of one store. A node may lack the relay and the inbox. */
@Dependent
final class Backend {

    final OutboxOperations operations;
    final OutboxInspection inspection;
    final RelayStatus relay;
    final List<InboxCounts> inboxes;

    /** Whether the application has a {@link Tenants} bean. */
    final boolean tenants;

    @Inject
    Backend(
            OutboxOperations operations,
            OutboxInspection inspection,
            Instance<RelayStatus> relay,
            Instance<InboxCounts> inboxes,
            @Any Instance<Tenants> tenants) {
        this(
                operations,
                inspection,
                relay.isResolvable() ? relay.get() : Map::of,
                inboxes.stream().toList(),
                !tenants.isUnsatisfied());
    }

    Backend(
            OutboxOperations operations,
            OutboxInspection inspection,
            RelayStatus relay,
            List<InboxCounts> inboxes,
            boolean tenants) {
        this.operations = operations;
        this.inspection = inspection;
        this.relay = relay;
        this.inboxes = inboxes;
        this.tenants = tenants;
    }

    /** The store that a request names, or else that of the tenant that it names; empty for the default store. */
    Optional<String> storeFor(Parameters in) {
        return in.optional("store")
                .or(() -> in.optional("tenant")
                        .map(operations::storeOf)
                        .filter(store -> !store.equals(Tenants.DEFAULT_STORE)));
    }

    /** Always chooses a store for tenants, so that the tenant of the operator's own request has no effect. */
    Backend in(Optional<String> store) {
        if (store.isEmpty() && !tenants) {
            return this;
        }
        String name = store.orElse(Tenants.DEFAULT_STORE);
        return new Backend(operations.store(name), inspection.store(name), relay, inboxes, tenants);
    }
}
