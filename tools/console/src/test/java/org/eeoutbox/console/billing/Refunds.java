package org.eeoutbox.console.billing;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Has the default {@code on-failure}, so a record that it cannot read is retried in place. */
@ApplicationScoped
public class Refunds {

    public record Refund(int cents) {}

    @Incoming("refunds")
    public void on(Refund refund) {}
}
