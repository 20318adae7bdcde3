package org.eeoutbox.jpa.operations;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.function.Supplier;
import org.eeoutbox.internal.relay.RelayStatus;
import org.jspecify.annotations.NullMarked;

/** What operations need from the container. A bean of its own, because the operations of a chosen store are no bean. */
@NullMarked
@ApplicationScoped
public class OperatorContext {

    @Inject
    @Any
    private Instance<Object> beans;

    /** For CDI. */
    protected OperatorContext() {}

    /** Returns the caller's name, or throws if it lacks the operator's role. */
    public String operator() {
        return RoleCheck.operator(beans);
    }

    /** Returns the caller's name, or throws if it is neither viewer nor operator. */
    public String viewer() {
        return RoleCheck.viewer(beans);
    }

    /** Suspends the caller's transaction, to which a connection of the application's data source would belong. */
    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    public <T> T withoutTransaction(Supplier<T> work) {
        return work.get();
    }

    /** Has this node's relay poll a listed store, which it rarely does while the store is idle. */
    public void poll(String store) {
        Instance<RelayStatus> relay = beans.select(RelayStatus.class);
        if (relay.isResolvable()) {
            relay.get().poll(store);
        }
    }
}
