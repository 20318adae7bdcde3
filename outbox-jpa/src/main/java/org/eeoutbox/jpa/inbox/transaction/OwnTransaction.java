package org.eeoutbox.jpa.inbox.transaction;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import org.eeoutbox.jpa.wiring.HostModule;
import org.jspecify.annotations.Nullable;

/**
 * Demarcates the inbox's transactions. A step's exception is rethrown outside the container's interceptor, because Open Liberty
 * logs each exception that passes it, and a consumer's message can quote a {@code @Sensitive} value.
 */
@ApplicationScoped
@SuppressWarnings("NullAway.Init")
public class OwnTransaction {

    @Inject
    private ContainerTransaction container;

    @Inject
    private HostModule host;

    /** For CDI. */
    protected OwnTransaction() {}

    /** Runs a step in the thread's transaction, or in a new one. Any exception causes a rollback, and is rethrown. */
    public <T, E extends Exception> T call(Step<T, E> step) throws E {
        Attempt<T, E> attempt = new Attempt<>(step);
        try {
            container.required(() -> {
                if (!attempt.run() && !markForRollback()) {
                    // Narayana rolls back at a timeout. That is the real failure, which its interceptor reports.
                    attempt.handOverFailure();
                }
                return attempt;
            });
        } catch (Exception e) { // Narayana throws a RollbackException undeclared.
            if (attempt.failure == null) {
                throw e;
            }
            attempt.failure.addSuppressed(e);
        }
        return attempt.result();
    }

    /** Runs a step with the thread's transaction suspended, so that the step's own transactions commit independently. */
    public <T, E extends Exception> T suspended(Step<T, E> step) throws E {
        Attempt<T, E> attempt = new Attempt<>(step);
        container.suspended(attempt::run);
        return attempt.result();
    }

    /** Returns false if the transaction has already ended. If this throws, the interceptor rolls back. */
    private boolean markForRollback() {
        int status = host.registry().getTransactionStatus();
        if (status == Status.STATUS_ACTIVE) {
            host.registry().setRollbackOnly();
        }
        return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
    }

    /** Work that may throw a checked exception. */
    public interface Step<T, E extends Exception> {
        T run() throws E;
    }

    /** Holds what a step has returned or thrown. */
    private static final class Attempt<T, E extends Exception> {
        private final Step<T, E> step;
        private @Nullable T value;
        private @Nullable Throwable failure;

        Attempt(Step<T, E> step) {
            this.step = step;
        }

        /** Returns whether the step has succeeded. */
        boolean run() {
            try {
                value = step.run();
                return true;
            } catch (Throwable e) {
                failure = e;
                return false;
            }
        }

        @SuppressWarnings("NullAway") // The value is null only if the step has returned null.
        T result() throws E {
            handOverFailure();
            return value;
        }

        /** Throws the step's exception, if there is one, and no longer holds it. */
        void handOverFailure() throws E {
            Throwable thrown = failure;
            failure = null;
            if (thrown != null) {
                Attempt.<E>rethrow(thrown);
            }
        }

        @SuppressWarnings("unchecked") // The cast is erased, so errors and unchecked exceptions pass too.
        private static <X extends Throwable> void rethrow(Throwable failure) throws X {
            throw (X) failure;
        }
    }
}
