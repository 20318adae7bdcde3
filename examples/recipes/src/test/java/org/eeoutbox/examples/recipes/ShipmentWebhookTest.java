package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.exceptions.WebhookVerificationException;
import jakarta.annotation.Resource;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import javax.sql.DataSource;
import org.eeoutbox.examples.recipes.Endpoint.Request;
import org.eeoutbox.testing.junit.ConsumerFailedException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@OutboxTest
class ShipmentWebhookTest {

    private final Endpoint endpoint = new Endpoint();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final StreamHandler logging = new StreamHandler(log, new SimpleFormatter());

    @Inject
    Event<OrderShipped> shipped;

    @Inject
    TestOutbox outbox;

    @Resource
    DataSource database;

    @BeforeEach
    void start() {
        System.setProperty("webhook.url", endpoint.uri().toString());
        Logger.getLogger("").addHandler(logging);
        outbox.enableParking();
    }

    @AfterEach
    void stop() {
        Logger.getLogger("").removeHandler(logging);
        System.clearProperty("webhook.url");
        endpoint.close();
    }

    @Test
    void everyAttemptIsSignedAndHasTheSameIdAndBody() throws Exception {
        String orderId = "\"ü😀\"";
        endpoint.respond(500);
        endpoint.respond(500);
        endpoint.respond(429, "Retry-After", "600");
        ship(orderId);
        List<String> ids = Rows.of(database, "SELECT id FROM outbox_event");

        outbox.relay();
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        List<String> attempts = Rows.of(database, "SELECT attempts FROM outbox_waiting");
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        assertThat(Rows.of(database, "SELECT attempts FROM outbox_waiting"))
                .as("Retry-After uses no attempt")
                .hasSize(1)
                .isEqualTo(attempts);
        outbox.relay();

        assertThat(outbox.pending()).isEmpty();
        Request first = endpoint.requests().get(0);
        assertThat(endpoint.requests()).hasSize(4).allSatisfy(request -> {
            request.verify(Endpoint.SECRET);
            assertThat(ids).containsExactly(request.id());
            assertThat(request.body()).isEqualTo(first.body());
        });
        assertThatThrownBy(() -> first.verify("whsec_b3RoZXI=")).isInstanceOf(WebhookVerificationException.class);
        JsonObject body = Json.createReader(new StringReader(first.body())).readObject();
        assertThat(body).containsOnlyKeys("type", "timestamp", "data");
        assertThat(body.getString("type")).isEqualTo("order.shipped");
        assertThat(body.getJsonObject("data").getString("orderId")).isEqualTo(orderId);
    }

    @Test
    void aPermanentFailureIsQuarantinedAtOnceAndRevealsNoSecret() throws SQLException {
        endpoint.respond(410);
        ship("42");
        ship("43");

        outbox.relay();
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);

        assertThat(endpoint.requests()).hasSize(2);
        assertThat(outbox.pending()).isEmpty();
        assertThat(outbox.quarantined())
                .singleElement()
                .satisfies(copy -> assertThat(copy.aggregateId()).isEqualTo("42"));

        String key = Endpoint.SECRET.substring("whsec_".length());
        Request request = endpoint.requests().get(0);
        logging.flush();
        assertThat(request.headers().entrySet() + request.body()).doesNotContain(key);
        assertThat(log.toString(StandardCharsets.UTF_8))
                .contains("responded with 410")
                .doesNotContain(key);
        assertThat(Rows.of(database, "SELECT CONCAT(error, headers, UTF8TOSTRING(payload)) FROM outbox_quarantine"))
                .singleElement()
                .asString()
                .contains("responded with 410")
                .doesNotContain(key);
    }

    private void ship(String orderId) {
        outbox.inTransaction(() -> shipped.fire(new OrderShipped(orderId)));
    }
}
