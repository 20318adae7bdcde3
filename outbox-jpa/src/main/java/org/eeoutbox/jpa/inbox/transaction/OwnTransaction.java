package org.eeoutbox.jpa.inbox.transaction;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import org.eeoutbox.jpa.server.payara.PayaraEnlistment;

/** Demarcates the inbox's transactions with the container's {@code @Transactional} interceptors. */
@ApplicationScoped
public class OwnTransaction {

    /** For CDI. */
    protected OwnTransaction() {}

    /** Runs a step in the thread's transaction, or in a new one. Any exception causes a rollback, and is rethrown. */
    @Transactional(rollbackOn = Exception.class)
    public <T, E extends Exception> T call(Step<T, E> step) throws E {
        Runnable leave = PayaraEnlistment.enter();
        try {
            return step.run();
        } finally {
            leave.run();
        }
    }

    /** Runs a step with the thread's transaction suspended, so that the step's own transactions commit independently. */
    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    public <T, E extends Exception> T suspended(Step<T, E> step) throws E {
        return step.run();
    }

    /** Work that may throw a checked exception. */
    public interface Step<T, E extends Exception> {
        T run() throws E;
    }
}
