package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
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

/** Asks another service to send a receipt for each payment. */
@ApplicationScoped
public class Receipts {

    private final HttpClient http = HttpClient.newHttpClient();
    private final URI service = ConfigProvider.getConfig().getValue("receipts.url", URI.class);

    @Incoming("payments")
    @Idempotent("receipts")
    public void on(PaymentReceived payment, EventMetadata event) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(service)
                .header("Idempotency-Key", event.id())
                .timeout(Duration.ofSeconds(4))
                .POST(HttpRequest.BodyPublishers.ofString(payment.orderId()))
                .build();
        int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status / 100 != 2) {
            throw new IOException("The receipt service responded with " + status);
        }
    }
}
