package org.eeoutbox.faults.app.consumers;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Inbox;
import org.eeoutbox.faults.app.Posting;

/** A consumer that manages its own transaction. It never rolls back, and may return without committing. */
@ApplicationScoped
public class Shipping {

    @Inject
    @SuppressWarnings("NullAway.Init")
    Effects effects;

    @Inject
    @SuppressWarnings("NullAway.Init")
    Inbox inbox;

    @Resource
    UserTransaction transaction;

    /** Processes one event of the ledger. The inbox gets only the id, so it locks nothing that would restore the order. */
    @Incoming("ledger")
    public void ship(Posting.Line entry, EventMetadata event) throws Exception {
        AtomicBoolean leaveOpen = new AtomicBoolean();
        transaction.begin();
        inbox.process(
                event.id(),
                "shipping",
                () -> leaveOpen.set(effects.apply("shipping", entry, event).equals("leave-open")));
        if (!leaveOpen.get()) {
            transaction.commit();
        }
    }
}
