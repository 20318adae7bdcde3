package org.eeoutbox.console.shop;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** A consumer for which a negative amount is poison. */
@ApplicationScoped
public class Ledger {
    private final List<PaymentReceived> booked = new CopyOnWriteArrayList<>();

    @Incoming("payments")
    @Idempotent("ledger")
    public void book(PaymentReceived payment) {
        if (payment.cents() < 0) {
            throw new IllegalArgumentException("The amount must not be negative");
        }
        booked.add(payment);
    }

    public List<Integer> booked(String order) {
        return booked.stream()
                .filter(payment -> payment.order().equals(order))
                .map(PaymentReceived::cents)
                .toList();
    }
}
