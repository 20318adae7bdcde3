package org.eeoutbox.console.billing;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** With {@code on-failure=retry}, a record that it cannot read is retried in place. */
@ApplicationScoped
public class Refunds {

    public record Refund(int cents) {}

    @Incoming("refunds")
    public void on(Refund refund) {}
}
