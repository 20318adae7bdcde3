package org.eeoutbox.jpa.wiring.stores;

import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.tenant.TenantNames;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.spi.Tenants;

/** Finds the tenant and the store of the calling thread. Thread-safe. */
public final class CurrentStore {

    /**
     * The tenant and the store that a thread uses.
     *
     * @param tenant empty only if the application has no {@link Tenants} bean
     */
    public record Scope(Optional<String> tenant, JdbcStore store) {}

    private final JdbcStores stores;
    private final Consumer<Runnable> outsideTransaction;
    private final Scope withoutTenants;

    CurrentStore(JdbcStores stores, Consumer<Runnable> outsideTransaction) {
        this.stores = stores;
        this.outsideTransaction = outsideTransaction;
        this.withoutTenants = new Scope(Optional.empty(), stores.defaultStore());
    }

    /**
     * The thread's scope. A tenant's store is checked first if it never was, which a rollback of the caller must not undo.
     *
     * @param action begins the message if there is no tenant, as in "The event x was fired"
     * @throws OutboxException whatever goes wrong, also in the application's bean
     */
    public Scope get(Supplier<String> action) {
        Tenants bean = stores.tenants().orElse(null);
        if (bean == null) {
            return withoutTenants;
        }
        try {
            String tenant = bean.current()
                    .orElseThrow(() -> new OutboxMessageException(action.get() + " without a tenant: Tenants.current()"
                            + " is empty on this thread. Enter the tenant before the transaction begins, for example"
                            + " with Tenants.runAs()."));
            TenantNames.whyInvalid(tenant).ifPresent(reason -> {
                throw new OutboxMessageException(action.get() + " by a tenant with an invalid name: " + reason
                        + ". Correct what Tenants.current() returns.");
            });
            JdbcStore store = stores.of(tenant);
            if (!store.isPrepared()) {
                outsideTransaction.accept(store::prepare);
            }
            return new Scope(Optional.of(tenant), store);
        } catch (OutboxException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new OutboxConfigurationException(
                    action.get() + ", but the tenant or its store could not be determined. See the cause.", e);
        }
    }

    /** Runs an action while it holds a connection of the default store, if that is still wanted when it comes. May block. */
    public void holdDefaultConnection(BooleanSupplier stillWanted, Runnable action) {
        Schema schema = stores.defaultStore().schema();
        Dialect dialect = schema.dialect();
        try {
            SqlRunner.withConnection(schema.dataSource(), connection -> {
                if (stillWanted.getAsBoolean()) {
                    dialect.holdServerConnection(connection, action);
                }
                return true;
            });
        } catch (SQLException e) {
            throw new OutboxStoreException("The pool has supplied no connection.", e);
        }
    }

    /** Probes the current tenant's store, or the default store if the thread has no tenant. May block. */
    public boolean isAvailable() {
        try {
            return stores.tenants()
                    .flatMap(Tenants::current)
                    .map(stores::of)
                    .orElse(stores.defaultStore())
                    .isAvailable();
        } catch (RuntimeException e) {
            return false;
        }
    }
}
