package org.eeoutbox.jpa.inbox.transaction;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import org.eeoutbox.jpa.inbox.transaction.OwnTransaction.Step;
import org.eeoutbox.jpa.server.payara.PayaraEnlistment;

/** Applies the container's {@code @Transactional} interceptors for {@link OwnTransaction}. */
@ApplicationScoped
public class ContainerTransaction {

    /** For CDI. */
    protected ContainerTransaction() {}

    /** Runs a step in the thread's transaction, or in a new one. */
    @Transactional(rollbackOn = Exception.class)
    public <T, E extends Exception> T required(Step<T, E> step) throws E {
        Runnable leave = PayaraEnlistment.enter();
        try {
            return step.run();
        } finally {
            leave.run();
        }
    }

    /** Runs a step with the thread's transaction suspended. */
    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    public <T, E extends Exception> T suspended(Step<T, E> step) throws E {
        return step.run();
    }
}
