package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** A consumer whose parameter JSON-B cannot create. */
@ApplicationScoped
public class Statistics {

    public static class Sale {
        public final String total;

        public Sale(String total) {
            this.total = total;
        }
    }

    @Incoming("orders")
    public void on(Sale sale) {}
}
