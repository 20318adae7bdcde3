package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code on-failure=quarantine}, with the real relay and delivery engine. */
@OutboxTest(
        beans = ParkingTest.App.class,
        config = {
            "outbox.shards=2",
            "outbox.attempts.min-delay=1ms",
            "outbox.inbox.billing.order=reject",
            "outbox.consumer.payments.on-failure=quarantine",
            "outbox.consumer.payments.concurrency=4",
            "outbox.consumer.orders.on-failure=quarantine"
        })
@Tag("guard")
public class ParkingTest {

    static final AtomicInteger POISON_CALLS = new AtomicInteger();
    static volatile boolean mailIsDown;

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        @Outboxed(aggregate = "order", type = "placed", channel = "orders")
        public record Placed(
                @AggregateId String id, @Sensitive String name) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("payments")
            @Idempotent("billing")
            public void paid(Paid event, EventMetadata metadata) {
                if (event.name().equals("poison")) {
                    POISON_CALLS.incrementAndGet();
                    throw new IllegalArgumentException("Cannot bill that.");
                }
                Effects.add("billed " + event.name() + metadata.header("tenant").orElse(""));
            }

            @Incoming("orders")
            @Idempotent("billing")
            public void placed(Placed event) {
                Effects.add("billed " + event.name());
            }
        }

        @ApplicationScoped
        public static class Mailer {
            @Incoming("payments")
            public void paid(Paid event) throws IOException {
                if (mailIsDown && event.name().equals("new")) {
                    throw new IOException("Cannot write.");
                }
                Effects.add("mailed " + event.name());
            }

            @Incoming("orders")
            public void placed(Placed event) throws IOException {
                if (mailIsDown) {
                    throw new IOException("Cannot write to " + event.name());
                }
                Effects.add("mailed " + event.name());
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Event<App.Placed> placed;

    @Inject
    @Any
    Instance<Object> beans;

    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Effects.create();
        POISON_CALLS.set(0);
        mailIsDown = false;
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private static Envelope event(String aggregate, long sequence, String type, String name) {
        OutboxMessage message = OutboxMessage.about("order", aggregate)
                .channel("payments")
                .type(type)
                .header("tenant", "!")
                .json("{\"name\":\"" + name + "\"}")
                .build();
        return Envelope.of(
                new OutboxEvent(
                        UUID.randomUUID(),
                        message,
                        OptionalLong.of(sequence),
                        OptionalLong.of(sequence - 1),
                        Instant.EPOCH,
                        0,
                        sequence),
                "/shop");
    }

    private static List<String> effects(String prefix) {
        return Effects.all().stream()
                .filter(effect -> effect.startsWith(prefix))
                .toList();
    }

    private static UUID quarantined(String channel) {
        String query = "SELECT id FROM outbox_quarantine WHERE channel = '" + channel + "'";
        return UUID.fromString(eventually()
                .until(() -> Effects.strings(query), ids -> ids.size() == 1)
                .get(0));
    }

    private void repair(UUID id, String json) {
        assertThat(outbox.operations()
                        .repair(id, Repair.payload(json.getBytes(UTF_8)), Intent.because("test"))
                        .done())
                .isTrue();
        assertThat(outbox.operations().republish(id, Intent.because("test")).done())
                .isTrue();
    }

    @Test
    void successorsWaitBehindAParkedEventAcrossNodesAndFollowItsRepair() {
        List<Envelope> early = List.of(
                event("a", 1, "paid", "a1"),
                event("a", 2, "paid", "poison"),
                event("b", 1, "paid", "b1"),
                event("a", 3, "noted", "a3"));
        Nodes.Node first = nodes.start();
        List<String> acked = first.receive("payments", early);
        eventually().until(() -> acked.size() == 4);
        UUID poison = quarantined("payments@billing");
        first.stop();

        // After the rebalance the last two come again.
        List<String> ackedLater = nodes.start()
                .receive(
                        "payments",
                        List.of(early.get(1), early.get(3), event("a", 4, "paid", "a4"), event("b", 2, "paid", "b2")));
        eventually().until(() -> ackedLater.size() == 4);
        assertThat(effects("billed")).containsExactlyInAnyOrder("billed a1!", "billed b1!", "billed b2!");
        assertThat(effects("mailed")).contains("mailed a4");
        assertThat(outbox.pending()).hasSize(2);
        assertThat(Effects.strings("SELECT error FROM outbox_quarantine"))
                .singleElement()
                .asString()
                .contains("Billing.paid: ", "Cannot bill that.");

        repair(poison, "{\"name\":\"a2\"}");
        eventually()
                .untilAsserted(() ->
                        assertThat(effects("billed a")).containsExactly("billed a1!", "billed a2!", "billed a4!"));
    }

    @Test
    void anUnreadableRecordIsKeptWholeAndUnwrappedAfterItsRepair() {
        Envelope broken = new Envelope(
                EventMetadata.of(Map.of(), Map.of("content-type", "application/cloudevents+json", "tenant", "?")),
                "{".getBytes(UTF_8));
        List<String> acked = nodes.start().receive("payments", List.of(broken, event("b", 1, "paid", "b1")));

        eventually().until(() -> acked.size() == 2);
        UUID id = quarantined("payments@billing");
        assertThat(outbox.quarantined())
                .allSatisfy(message -> assertThat(message.payload()).contains("{".getBytes(UTF_8)));

        repair(id, "{\"id\":\"1\",\"type\":\"paid\",\"data\":{\"name\":\"foreign\"}}");
        eventually()
                .untilAsserted(() -> assertThat(effects("billed")).containsExactly("billed b1!", "billed foreign?"));
    }

    @Test
    void aFailingMailerDoesNotHoldBillingBackAndItsSecretsStayEncrypted() {
        mailIsDown = true;
        nodes.start();
        outbox.inTransaction(
                () -> List.of("secret1", "secret2").forEach(name -> placed.fire(new App.Placed("1", name))));

        eventually().untilAsserted(() -> assertThat(Effects.all()).containsExactly("billed secret1", "billed secret2"));
        UUID id = quarantined("orders@Mailer");
        assertThat(Effects.strings("SELECT CONCAT(error, headers, RAWTOHEX(payload)) FROM outbox_quarantine"))
                .singleElement()
                .asString()
                .doesNotContain("secret1", HexFormat.of().formatHex("secret1".getBytes(UTF_8)));

        mailIsDown = false;
        outbox.operations().republish(id, Intent.because("test"));
        eventually()
                .untilAsserted(() -> assertThat(Effects.all())
                        .containsExactly("billed secret1", "billed secret2", "mailed secret1", "mailed secret2"));
    }

    @Test
    void nothingIsAckedWhileTheEventCannotBeParked() {
        Effects.update("ALTER TABLE outbox_event ADD CONSTRAINT full_disk CHECK (channel <> 'payments@billing')");
        List<String> acked = nodes.start().receive("payments", List.of(event("a", 1, "paid", "poison")));

        eventually().until(() -> POISON_CALLS.get() > 2);
        assertThat(acked).isEmpty();
        assertThat(effects("mailed")).hasSize(1);

        Effects.update("ALTER TABLE outbox_event DROP CONSTRAINT full_disk");
        eventually().until(() -> acked.size() == 1);
        assertThat(quarantined("payments@billing")).isNotNull();
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // Each event arrives twice.
    void aRedeliveryDoesNotPutAnOldEventBehindAParkedOne() {
        mailIsDown = true;
        List<Envelope> events = List.of(event("a", 1, "paid", "old"), event("a", 2, "paid", "new"));
        List<String> acked = nodes.start()
                .receive(
                        "payments",
                        Stream.concat(events.stream(), events.stream()).toList());
        eventually().until(() -> acked.size() == 4);

        UUID id = quarantined("payments@Mailer");
        mailIsDown = false;
        outbox.operations().republish(id, Intent.because("test"));

        eventually()
                .until(() -> outbox.pending().isEmpty() && outbox.quarantined().isEmpty());
        assertThat(effects("mailed")).containsExactly("mailed old", "mailed old", "mailed new");
    }

    @Test
    void anOlderVersionOfTheConsumerLeavesAnEventThatWasParkedForANewMethod() {
        beans.select(Parking.class)
                .get()
                .park(
                        UUID.randomUUID(),
                        OutboxMessage.about("order", "a")
                                .channel("payments@billing")
                                .type("refunded")
                                .header("ce.id", "1")
                                .header("ce.type", "refunded")
                                .header("outbox.method", "Billing.refunded")
                                .json("{}")
                                .build(),
                        false,
                        null);

        nodes.start();

        eventually()
                .untilAsserted(() -> assertThat(Effects.strings("SELECT error_kind FROM outbox_waiting"))
                        .containsExactly("unknown-type"));
    }
}
