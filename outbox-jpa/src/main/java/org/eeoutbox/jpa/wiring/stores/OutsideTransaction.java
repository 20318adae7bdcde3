package org.eeoutbox.jpa.wiring.stores;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

/** Keeps the connections that a step takes out of the caller's transaction. */
@ApplicationScoped
public class OutsideTransaction {

    /** For CDI. */
    protected OutsideTransaction() {}

    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    void run(Runnable step) {
        step.run();
    }
}
