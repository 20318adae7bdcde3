package org.eeoutbox.examples.recipes;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;

/** Sends each shipment to one endpoint, signed as Standard Webhooks specifies. */
@ApplicationScoped
public class ShipmentWebhook {

    private static final Set<Integer> PERMANENT = Set.of(301, 308, 410, 413, 415, 422);
    private static final Set<Integer> BUSY = Set.of(429, 503);
    private static final Duration MAX_WAIT = Duration.ofHours(1);
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(Duration.ofSeconds(5))
            .build();

    @Inject
    @ConfigProperty(name = "webhook.url")
    URI url;

    @Inject
    @ConfigProperty(name = "webhook.secret")
    List<String> secrets;

    @Inject
    @ConfigProperty(name = "webhook.timeout", defaultValue = "PT15S")
    Duration timeout;

    @Inject
    WebhookHolds holds;

    @Incoming("shipments")
    public void on(OrderShipped shipped, EventMetadata event) throws IOException, InterruptedException {
        holds.check(url);
        String body = Json.createObjectBuilder()
                .add("type", event.type())
                .add("timestamp", event.time().orElseThrow().toString())
                .add("data", Json.createObjectBuilder().add("orderId", shipped.orderId()))
                .build()
                .toString();
        long now = Instant.now().getEpochSecond();
        String signatures = secrets.stream()
                .map(secret -> sign(secret.strip(), event.id(), now, body))
                .collect(Collectors.joining(" "));
        HttpRequest request = HttpRequest.newBuilder(url)
                .timeout(timeout)
                .header("Content-Type", "application/json")
                .header("webhook-id", event.id())
                .header("webhook-timestamp", Long.toString(now))
                .header("webhook-signature", signatures)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        // The timeout covers only the response's headers, so its body is not read.
        HttpResponse<InputStream> response = HTTP.send(request, HttpResponse.BodyHandlers.ofInputStream());
        response.body().close();
        check(response);
    }

    private static String sign(String secret, String id, long timestamp, String body) {
        try {
            return new Webhook(secret).sign(id, timestamp, body);
        } catch (IllegalArgumentException | EmptyWebhookSecretException | WebhookSigningException e) {
            // Without the cause, which can quote a character of the secret.
            throw new IllegalStateException("Cannot sign: webhook.secret must be whsec_ followed by Base64.");
        }
    }

    private void check(HttpResponse<?> response) throws IOException {
        int status = response.statusCode();
        if (status / 100 == 2) {
            return;
        }
        String message = "The webhook's endpoint responded with " + status + ".";
        if (status == 410) {
            holds.add(url, WebhookHolds.GONE);
        }
        if (PERMANENT.contains(status)) {
            throw new PermanentFailureException(message);
        }
        Optional<Duration> wait = response.headers().firstValue("Retry-After").flatMap(ShipmentWebhook::parseWait);
        if (BUSY.contains(status) && wait.isPresent()) {
            holds.add(url, Instant.now().plus(wait.get()).toEpochMilli());
            throw new RetryAfterException(message, wait.get());
        }
        throw new IOException(message);
    }

    /** Reads seconds or an HTTP date. */
    private static Optional<Duration> parseWait(String value) {
        if (value.matches("[0-9]+")) {
            BigInteger seconds = new BigInteger(value).min(BigInteger.valueOf(MAX_WAIT.toSeconds()));
            return Optional.of(Duration.ofSeconds(seconds.longValue()));
        }
        try {
            Instant date = DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from);
            Duration wait = Duration.between(Instant.now(), date);
            return Optional.of(wait.compareTo(MAX_WAIT) < 0 ? wait : MAX_WAIT);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
