package org.eeoutbox.jpa.inbox;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import org.eeoutbox.jpa.wiring.PayaraEnlistment;

/** Begins a transaction where none is active, by the container's own means. */
@ApplicationScoped
public class OwnTransaction {

    /** For CDI. */
    protected OwnTransaction() {}

    /** Whatever the step throws rolls back, and comes out. */
    @Transactional(rollbackOn = Exception.class)
    <T, E extends Exception> T call(Step<T, E> step) throws E {
        Runnable leave = PayaraEnlistment.enter();
        try {
            return step.run();
        } finally {
            leave.run();
        }
    }

    /** Leaves the caller's transaction alone, if there is one: what the step does in others has its own fate. */
    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    <T, E extends Exception> T apart(Step<T, E> step) throws E {
        return step.run();
    }

    /** What is done in the transaction. */
    interface Step<T, E extends Exception> {
        T run() throws E;
    }
}
