package org.eeoutbox.testing.internal;

import jakarta.enterprise.context.Dependent;
import jakarta.transaction.Transactional;
import java.util.function.Supplier;

/** Runs code inside or outside a container-managed transaction. */
@Dependent
public class Demarcation {
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void run(Runnable work) {
        work.run();
    }

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void runAndRollBack(Runnable work) {
        work.run();
        NarayanaServices.REGISTRY.setRollbackOnly();
    }

    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    public <T> T outside(Supplier<T> work) {
        return work.get();
    }

    public void requireNone(String operation) {
        if (NarayanaServices.isOpen()) {
            throw new IllegalStateException(operation + " was called inside a transaction. Commit or roll back first.");
        }
    }
}
