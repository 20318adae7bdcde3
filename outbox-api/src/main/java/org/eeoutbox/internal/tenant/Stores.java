package org.eeoutbox.internal.tenant;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.spi.Tenants;

/** The stores of a deployment. A thread-safe CDI bean of outbox-jpa. No method reaches a store's database. */
public interface Stores {

    /** The application's bean, if it has one. */
    Optional<Tenants> tenants();

    /** The store of the outbox's persistence unit. */
    Store defaultStore();

    /** The other stores by name, as last read. A store stays the same object for as long as its name is listed. */
    List<Store> listed();

    /** Reads the list again, and returns it. If the application's bean fails, that is logged and the list stays. */
    List<Store> refresh();

    /**
     * The store of a tenant.
     *
     * @throws org.eeoutbox.OutboxConfigurationException if its store is not listed, or no longer
     */
    Store of(String tenant);
}
