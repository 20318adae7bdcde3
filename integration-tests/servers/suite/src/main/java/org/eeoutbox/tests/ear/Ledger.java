package org.eeoutbox.tests.ear;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventId;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** Idempotent methods in a WAR. Those with {@code @Retry} fail once for each event, after writing their effect. */
@NullMarked
@ApplicationScoped
public class Ledger {

    private final Set<String> failed = ConcurrentHashMap.newKeySet();

    @Inject
    Effects effects;

    @Incoming("transfers")
    @Idempotent("typed")
    public void typed(Transfer transfer) {
        effects.insert("typed", transfer.id());
    }

    @Incoming("transfers")
    @Idempotent("typed-retry")
    @Retry(jitter = 0)
    public void typedWithRetry(Transfer transfer) {
        insertAndFailOnce("typed-retry", transfer.id());
    }

    @Idempotent("called")
    public void called(@EventId String id) {
        effects.insert("called", id);
    }

    @Idempotent("called-retry")
    @Retry(jitter = 0)
    public void calledWithRetry(@EventId String id) {
        insertAndFailOnce("called-retry", id);
    }

    private void insertAndFailOnce(String consumer, String id) {
        effects.insert(consumer, id);
        if (failed.add(consumer + id)) {
            throw new IllegalStateException("The first attempt fails.");
        }
    }
}
