package org.eeoutbox.jpa.operations;

import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.NullMarked;

/** Gives the operations and the views their {@link Access}. */
@NullMarked
@SuppressWarnings("NullAway.Init") // CDI sets the fields.
abstract class Guarded {

    @Inject
    private Stores stores;

    @Inject
    private OperatorContext context;

    /** Present in the instances for a chosen store and for a tool, which are no beans and get no injection. */
    private final Optional<Access> given;

    Guarded(Optional<Access> given) {
        this.given = given;
    }

    Access access() {
        return given.orElseGet(() -> new StoreAccess(stores, context, Optional.empty()));
    }

    List<String> storeNames() {
        return access() instanceof StoreAccess all ? all.names() : List.of(Tenants.DEFAULT_STORE);
    }

    /** A tool works on one set of tables, which it calls the default store. */
    Access accessTo(String store) {
        if (access() instanceof StoreAccess all) {
            return all.choose(store);
        }
        if (!store.equals(Tenants.DEFAULT_STORE)) {
            throw new OutboxOperationException(
                    "Unknown store '%.100s'. There is only the store '%s'.".formatted(store, Tenants.DEFAULT_STORE));
        }
        return access();
    }

    <T> T view(Access.Subject subject, Function<Operator, T> work) {
        return access().run(Access.Role.VIEWER, subject, work);
    }

    <T> T change(Access.Subject subject, Function<Operator, T> work) {
        return access().change(subject, work);
    }

    /** Runs one transaction whose arguments name no tenant. */
    <T> T read(Access.Role role, String what, Session.Work<T> work) {
        return access().run(role, Access.Subject.NONE, operator -> operator.run(what, work));
    }
}
