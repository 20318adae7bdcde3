package org.eeoutbox.internal.tenant;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.spi.Tenants;

/** The stores of a deployment. A thread-safe CDI bean of outbox-jpa. No method reaches a store's database. */
public interface Stores {

    /**
     * The application's bean, if it has one.
     *
     * @return empty if it has none
     */
    Optional<Tenants> tenants();

    /**
     * The store of the outbox's persistence unit.
     *
     * @return the same object each time
     */
    Store defaultStore();

    /**
     * The other stores by name, as last read. A store stays the same object while its name is listed for one database.
     *
     * @return an immutable list
     */
    List<Store> listed();

    /**
     * Reads the list again, and returns it. If the application's bean fails, that is logged and the list stays.
     *
     * @return an immutable list
     */
    List<Store> refresh();

    /**
     * Whether the application's bean has answered at least once. Until then, no tenant's store is known.
     *
     * @return true without a bean
     */
    default boolean isListKnown() {
        return true;
    }

    /**
     * The store of a tenant. The application's bean is asked outside the caller's transaction.
     *
     * @param tenant a valid name
     * @return a listed store or the default one
     * @throws org.eeoutbox.OutboxConfigurationException if its store is not listed, or no longer
     */
    Store of(String tenant);
}
