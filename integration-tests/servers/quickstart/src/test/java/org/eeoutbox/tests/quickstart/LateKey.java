package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.Extension;
import java.util.Base64;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;

/** Supplies the key of a sensitive event only after the outbox's validation, as a configuration source that needs beans would. */
public class LateKey implements Extension {

    @Outboxed(aggregate = "order", type = "order.paid", channel = "orders")
    public record Paid(@AggregateId String id, @Sensitive String iban) {}

    void supply(@Observes AfterDeploymentValidation event) {
        System.setProperty("outbox.payload.keys", "test:" + Base64.getEncoder().encodeToString(new byte[16]));
    }
}
