package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.exceptions.WebhookVerificationException;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.spi.AlterableContext;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import javax.sql.DataSource;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.examples.recipes.Endpoint.Request;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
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

    @Inject
    BeanManager beans;

    @Resource
    DataSource database;

    @BeforeEach
    void start() throws IOException, SQLException {
        System.setProperty("webhook.url", endpoint.uri().toString());
        Rows.change(database, "DROP TABLE webhook_hold");
        Rows.change(database, RecipePagesTest.readme("CREATE TABLE webhook_hold"));
        Logger.getLogger("").addHandler(logging);
    }

    @AfterEach
    void stop() {
        Logger.getLogger("").removeHandler(logging);
        System.clearProperty("webhook.url");
        System.clearProperty("webhook.secret");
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

        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        List<String> attempts = Rows.of(database, "SELECT attempts FROM outbox_waiting");
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        assertThat(Rows.of(database, "SELECT attempts FROM outbox_waiting"))
                .as("Retry-After uses no attempt")
                .hasSize(1)
                .isEqualTo(attempts);
        pass(Duration.ofMinutes(10));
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
        endpoint.respond(422);
        ship("42");
        ship("43");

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
                .contains("responded with 422")
                .doesNotContain(key);
        assertThat(Rows.of(database, "SELECT CONCAT(error, headers, UTF8TOSTRING(payload)) FROM outbox_quarantine"))
                .singleElement()
                .asString()
                .contains("responded with 422")
                .doesNotContain(key);
    }

    @Test
    void retryAfterHoldsBackEveryOrderOnEveryNode() throws SQLException {
        endpoint.respond(429, "Retry-After", "600");
        List<String> orders = List.of("1", "2", "3", "4", "5");
        orders.forEach(this::ship);

        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        assertThat(endpoint.requests()).hasSize(1);

        forgetWhatIsInMemory();
        pass(Duration.ofMinutes(5));
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        assertThatThrownBy(outbox::relay)
                .rootCause()
                .isInstanceOfSatisfying(
                        RetryAfterException.class,
                        e -> assertThat(e.delay()).isBetween(Duration.ofSeconds(1), Duration.ofMinutes(5)));
        assertThat(endpoint.requests()).hasSize(1);
        assertThat(Rows.of(database, "SELECT attempts FROM outbox_waiting"))
                .hasSize(5)
                .containsOnly("0");

        pass(Duration.ofMinutes(5));
        outbox.relay();
        assertThat(endpoint.requests()).hasSize(6);
        assertThat(outbox.pending()).isEmpty();
        assertThat(outbox.quarantined()).isEmpty();
    }

    @Test
    void after410NothingIsSentUntilAnOperatorLiftsTheHold() throws Exception {
        endpoint.respond(410);
        ship("42");
        ship("43");
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);
        assertThat(endpoint.requests()).hasSize(1);

        forgetWhatIsInMemory();
        ship("44");
        assertThatThrownBy(outbox::relay).rootCause().hasMessageContaining("is gone (410)");
        assertThat(endpoint.requests()).hasSize(1);
        assertThat(outbox.quarantined()).hasSize(3);

        Rows.change(database, RecipePagesTest.readme("DELETE FROM webhook_hold"));
        republish();
        assertThat(endpoint.requests()).hasSize(4);
        assertThat(outbox.quarantined()).isEmpty();
    }

    @Test
    void aNewUrlIsNotHeldBack() {
        endpoint.respond(410);
        ship("42");
        assertThatThrownBy(outbox::relay).isInstanceOf(ConsumerFailedException.class);

        System.setProperty("webhook.url", endpoint.uri() + "/v2");
        forgetWhatIsInMemory();
        republish();

        assertThat(endpoint.requests()).hasSize(2);
        assertThat(outbox.quarantined()).isEmpty();
    }

    @Test
    void duringARotationTheReceiverMayHaveEitherSecret() throws Exception {
        String next = "whsec_dGhlIG5leHQgc2VjcmV0";
        System.setProperty("webhook.secret", next + ", " + Endpoint.SECRET);
        ship("42");

        outbox.relay();

        assertThat(endpoint.requests()).hasSize(1);
        endpoint.requests().get(0).verify(next);
        endpoint.requests().get(0).verify(Endpoint.SECRET);
    }

    /** The next call gets new beans, as it would on another node or after a restart. */
    private void forgetWhatIsInMemory() {
        AlterableContext context = (AlterableContext) beans.getContext(ApplicationScoped.class);
        beans.getBeans(Object.class).stream()
                .filter(bean -> bean.getBeanClass().getPackage().equals(ShipmentWebhook.class.getPackage()))
                .forEach(context::destroy);
    }

    private void pass(Duration time) throws SQLException {
        Rows.change(database, "UPDATE webhook_hold SET until_millis = until_millis - " + time.toMillis());
    }

    private void republish() {
        outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("Back."), done -> {});
        outbox.relay();
    }

    private void ship(String orderId) {
        outbox.inTransaction(() -> shipped.fire(new OrderShipped(orderId)));
    }
}
