package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the webhook makes of each response. {@link ShipmentWebhookTest} has what the outbox then does. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("UnnecessaryAssignment") // There is no container to inject the settings.
class WebhookResponsesTest {

    private final Endpoint endpoint = new Endpoint();
    private final ShipmentWebhook webhook = new ShipmentWebhook();

    @BeforeEach
    void configure() {
        webhook.url = endpoint.uri();
        webhook.secrets = List.of(Endpoint.SECRET);
        webhook.holds = new WebhookHolds() {
            @Override
            public void check(URI url) {}

            @Override
            public void add(URI url, long untilMillis) {}
        };
        webhook.timeout = Duration.ofMinutes(5);
    }

    @AfterEach
    void stop() {
        endpoint.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 308, 410, 413, 415, 422})
    void theseFailForGood(int status) {
        endpoint.respond(status, "Location", "/elsewhere", "Retry-After", "1");

        assertThatThrownBy(this::send).isInstanceOf(PermanentFailureException.class);
        assertThat(endpoint.requests()).as("no redirect is followed").hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 303, 307, 400, 401, 404, 408, 500, 502})
    void theseCostAnAttempt(int status) {
        endpoint.respond(status, "Location", "/elsewhere", "Retry-After", "1");

        assertThatThrownBy(this::send).isInstanceOf(IOException.class).hasMessageContaining("with " + status);
        assertThat(endpoint.requests()).as("no redirect is followed").hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            429 | 120                           | PT2M
            503 | 0                             | PT0S
            503 | 3601                          | PT1H
            429 | 99999999999999999999999       | PT1H
            429 | Fri, 31 Dec 9999 23:59:59 GMT | PT1H
            503 | Sun, 06 Nov 1994 08:49:37 GMT | PT0S
            """)
    void retryAfterIsHonouredUpToAnHour(int status, String header, Duration expected) {
        endpoint.respond(status, "Retry-After", header);

        assertThat(requestedWait()).isEqualTo(expected);
    }

    @Test
    void aDateIsWaitedFor() {
        Instant before = Instant.now();
        Instant date = before.plus(Duration.ofMinutes(30)).truncatedTo(ChronoUnit.SECONDS);
        endpoint.respond(503, "Retry-After", DateTimeFormatter.RFC_1123_DATE_TIME.format(date.atZone(ZoneOffset.UTC)));

        Duration wait = requestedWait();

        assertThat(wait).isBetween(Duration.between(Instant.now(), date), Duration.between(before, date));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-5", "1.5", "soon", "Mon, 32 Jan 2027 00:00:00 GMT"})
    void anUnreadableRetryAfterCostsAnAttempt(String header) {
        endpoint.respond(429, "Retry-After", header);

        assertThatThrownBy(this::send).isInstanceOf(IOException.class).hasMessageContaining("with 429");
    }

    @Test
    void anEndpointThatDoesNotRespondTimesOut() {
        webhook.timeout = Duration.ofMillis(100);
        endpoint.respond(exchange -> {});

        assertThatThrownBy(this::send).isInstanceOf(HttpTimeoutException.class);
    }

    @Test
    void aResponseThatNeverEndsHoldsNoThread() throws Exception {
        endpoint.respond(exchange -> {
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });

        send();

        assertThat(endpoint.requests()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"whsec_", "whsec_not-base64!"})
    void aMalformedSecretIsNamedButNotQuoted(String secret) {
        webhook.secrets = List.of(Endpoint.SECRET, secret);

        assertThatThrownBy(this::send)
                .hasMessage("Cannot sign: webhook.secret must be whsec_ followed by Base64.")
                .hasNoCause();
        assertThat(endpoint.requests()).isEmpty();
    }

    private Duration requestedWait() {
        return catchThrowableOfType(RetryAfterException.class, this::send).delay();
    }

    private void send() throws IOException, InterruptedException {
        Map<String, String> attributes = Map.of("id", "e-1", "type", "order.shipped", "time", "2027-01-15T08:00:00Z");
        webhook.on(new OrderShipped("42"), EventMetadata.of(attributes, Map.of()));
    }
}
