package org.eeoutbox.jpa.wiring;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import org.jspecify.annotations.NullMarked;

/** Keeps the connections that a step takes out of the caller's transaction. */
@NullMarked
@ApplicationScoped
public class OutsideTransaction {

    /** For CDI. */
    protected OutsideTransaction() {}

    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    void run(Runnable step) {
        step.run();
    }
}
