package org.eeoutbox.faults.app.consumers;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.faults.app.Posting;

/** A consumer in the inbox's transaction. It may nack, or mark the transaction for rollback and still ack. */
@ApplicationScoped
public class Billing {

    @Inject
    @SuppressWarnings("NullAway.Init")
    Effects effects;

    @Resource
    TransactionSynchronizationRegistry registry;

    /** Processes one event of the ledger. */
    @Incoming("ledger")
    @Idempotent("billing")
    public CompletionStage<Void> bill(Message<Posting.Line> message, EventMetadata event) {
        String ending = effects.apply("billing", message.getPayload(), event);
        if (ending.equals("mark")) {
            registry.setRollbackOnly();
        }
        return ending.equals("nack") ? message.nack(new IllegalStateException("Not billed")) : message.ack();
    }
}
