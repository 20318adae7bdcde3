package org.eeoutbox.examples.orders;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.PermanentFailureException;
import org.jspecify.annotations.NullMarked;

/** Stands in for a mail gateway. An invalid address makes a poison event, to be repaired in the console. */
@NullMarked
@ApplicationScoped
public class Receipts {

    private final List<ReceiptRequested> sent = new CopyOnWriteArrayList<>();

    @Incoming("receipts")
    @Idempotent("receipts")
    public void send(ReceiptRequested receipt) {
        if (!receipt.email().contains("@")) {
            // Retrying cannot fix an address, so the event is quarantined at once.
            throw new PermanentFailureException("The email address has no @");
        }
        sent.add(receipt);
    }

    List<String> sentFor(String customer) {
        return sent.stream()
                .filter(receipt -> receipt.customer().equals(customer))
                .map(ReceiptRequested::email)
                .toList();
    }
}
