package org.eeoutbox.quarkus.internal;

import com.arjuna.ats.arjuna.coordinator.BasicAction;
import jakarta.inject.Singleton;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.jpa.inbox.transaction.TransactionPropagation;

/** Mutiny and the managed executor propagate transactions. Thread-safe. */
@Singleton
public class QuarkusPropagation implements TransactionPropagation {

    private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

    QuarkusPropagation() {}

    /** This only avoids Narayana's warnings of active threads. {@link DetachOtherThreads} makes it safe to go on without them. */
    @Override
    public void awaitOtherThreads() {
        BasicAction transaction = BasicAction.Current();
        long start = System.nanoTime();
        while (transaction != null && transaction.activeThreads() > 1 && System.nanoTime() - start < MAX_WAIT_NANOS) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
