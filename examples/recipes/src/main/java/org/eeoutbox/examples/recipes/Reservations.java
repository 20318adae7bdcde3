package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;

/** Asks the warehouse to reserve the goods of each confirmed order. */
@ApplicationScoped
public class Reservations {

    private final HttpClient http = HttpClient.newHttpClient();
    private final URI warehouse = ConfigProvider.getConfig().getValue("warehouse.url", URI.class);

    @Inject
    OrderStates orders;

    @Incoming("confirmations")
    @Idempotent("reservations")
    public void on(OrderConfirmed order, EventMetadata event) throws IOException, InterruptedException {
        try {
            reserve(order, event);
        } catch (IOException e) {
            if (event.isLastAttempt()) {
                orders.markFailed(order.orderId(), event.attempt());
            }
            throw e;
        }
        orders.markReserved(order.orderId());
    }

    private void reserve(OrderConfirmed order, EventMetadata event) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(warehouse)
                .header("Idempotency-Key", event.id())
                .timeout(Duration.ofSeconds(4))
                .POST(HttpRequest.BodyPublishers.ofString(order.orderId()))
                .build();
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status / 100 != 2) {
            throw new IOException("The warehouse responded with " + status);
        }
    }
}
