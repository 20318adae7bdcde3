package org.eeoutbox.jpa.capture;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxPayloadException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a transaction from committing after {@code fire}, {@code append} or {@code cancel} has thrown.
 * Thread-safe.
 *
 * <p>The commit fails in a synchronization. After {@code setRollbackOnly}, a container would roll back and let the method return
 * normally. Only a transaction with a failure or with an observed event gets that synchronization.
 */
@NullMarked
final class CommitGuard {

    private final TransactionSynchronizationRegistry registry;

    CommitGuard(TransactionSynchronizationRegistry registry) {
        this.registry = registry;
    }

    /** Throws now what the commit of the thread's transaction would throw. */
    static void check(TransactionSynchronizationRegistry registry) {
        if (registry.getResource(Calls.class) instanceof Calls calls) {
            calls.check();
        }
    }

    /** Whether the thread has a transaction that could still commit. */
    boolean isActive() {
        int status = registry.getTransactionStatus();
        return status == Status.STATUS_ACTIVE || status == Status.STATUS_PREPARING;
    }

    /** Notes a call before its observers run. If it is never closed, one of them has thrown. Needs an active transaction. */
    void open(FireCall call) {
        registered().open.add(call);
    }

    /** Ends the innermost open call with this event, and returns it, or null if there is none. */
    @SuppressWarnings("ReferenceEquality") // Equal events have separate calls.
    @Nullable
    FireCall close(Object event) {
        if (isActive() && registry.getResource(Calls.class) instanceof Calls calls) {
            for (int i = calls.open.size() - 1; i >= 0; i--) {
                if (calls.open.get(i).event() == event) {
                    return calls.open.remove(i);
                }
            }
        }
        return null;
    }

    /** Keeps an observer's exception as the cause, in case it leaves the event's call open. */
    void observerFailed(Object event, Throwable cause) {
        if (isActive() && registry.getResource(Calls.class) instanceof Calls calls) {
            calls.thrownByObservers.put(event, cause);
        }
    }

    /**
     * Notes that the outbox throws to its caller. Does nothing without an active transaction.
     *
     * @param what a clause without any of the event's values, such as "the event order.placed was rejected"
     */
    void refused(String what, Throwable cause) {
        if (isActive()) {
            Calls calls = registered();
            if (calls.refusal == null) {
                calls.refusal = new Failure(what, withoutValues(cause));
            }
        }
    }

    /** Servers log why a commit has failed, and the exception of a getter or a serializer may quote the payload. */
    private static Throwable withoutValues(Throwable refusal) {
        if (refusal.getCause() == null
                || !(refusal instanceof OutboxPayloadException || refusal instanceof OutboxMessageException)) {
            return refusal;
        }
        String message = refusal.getMessage()
                + " Only the exception that was caught has the cause, which may quote the payload.";
        Throwable copy = refusal instanceof OutboxPayloadException
                ? new OutboxPayloadException(message)
                : new OutboxMessageException(message);
        copy.setStackTrace(refusal.getStackTrace());
        return copy;
    }

    /** The provider's flush can fire events after the first synchronization has run, so those get another. */
    private Calls registered() {
        if (registry.getResource(Calls.class) instanceof Calls calls && !calls.completing) {
            return calls;
        }
        Calls calls = new Calls();
        try {
            registry.registerInterposedSynchronization(calls);
            registry.putResource(Calls.class, calls);
        } catch (RuntimeException e) {
            CaptureDeployment.LOG.log(System.Logger.Level.DEBUG, "Could not register with the transaction.", e);
            if (isActive()) {
                registry.setRollbackOnly();
            }
        }
        return calls;
    }

    private record Failure(String what, @Nullable Throwable cause) {}

    /** The calls of one transaction that have not succeeded. */
    private static final class Calls implements Synchronization {
        private final List<FireCall> open = new ArrayList<>();
        private final IdentityHashMap<Object, Throwable> thrownByObservers = new IdentityHashMap<>(1);
        private @Nullable Failure refusal;
        private boolean completing;

        private @Nullable Failure failure() {
            if (refusal != null || open.isEmpty()) {
                return refusal;
            }
            FireCall call = open.get(0);
            return new Failure(
                    "an observer of the event " + call.type() + " threw an exception",
                    thrownByObservers.get(call.event()));
        }

        private void check() {
            Failure failure = failure();
            if (failure != null) {
                String message = "The transaction is rolled back, because " + failure.what()
                        + ". Data commits only with its events, even if you catch the exception."
                        + " To answer the caller with an error of your own, catch the exception outside the transaction."
                        + " To go on, do what may fail in a transaction of its own.";
                Throwable cause = failure.cause();
                throw cause == null ? new OutboxCaptureException(message) : new OutboxCaptureException(message, cause);
            }
        }

        @Override
        public void beforeCompletion() {
            completing = true;
            check();
        }

        @Override
        public void afterCompletion(int status) {}
    }
}
