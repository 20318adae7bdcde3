package org.eeoutbox.examples.orders;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier;
import org.jspecify.annotations.NullMarked;

/** Stands in for a mail gateway. An invalid address makes a poison event, to be repaired in the console. */
@NullMarked
@ApplicationScoped
public class Receipts implements FailureClassifier {

    private final List<ReceiptRequested> sent = new CopyOnWriteArrayList<>();

    @Incoming("receipts")
    @Idempotent("receipts")
    public void send(ReceiptRequested receipt) {
        if (!receipt.email().contains("@")) {
            throw new IllegalArgumentException("The email address has no @");
        }
        sent.add(receipt);
    }

    /** Retrying cannot fix an address, so the event is quarantined at once. */
    @Override
    public Trouble classify(OutboxEvent event, Throwable cause) {
        return event.channel().equals("receipts") && cause instanceof IllegalArgumentException
                ? Trouble.PERMANENT
                : Trouble.UNKNOWN;
    }

    List<String> sentFor(String customer) {
        return sent.stream()
                .filter(receipt -> receipt.customer().equals(customer))
                .map(ReceiptRequested::email)
                .toList();
    }
}
