package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.TenantShop.ASKED;
import static org.eeoutbox.tests.delivery.TenantShop.CUSTOMERS;
import static org.eeoutbox.tests.delivery.TenantShop.KNOWN;
import static org.eeoutbox.tests.delivery.TenantShop.POISON;
import static org.eeoutbox.tests.delivery.TenantShop.event;
import static org.eeoutbox.tests.delivery.TenantShop.foreign;
import static org.eeoutbox.tests.delivery.TenantShop.ofCustomer;
import static org.eeoutbox.tests.delivery.TenantShop.paid;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.TenantShop.Books;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tenants in one store, with the real relay and delivery engine. */
@OutboxTest(
        beans = TenantShop.class,
        config = {
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.skipping.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "outbox.attempts.min-delay=1ms",
            "outbox.attempts.max-delay=20ms",
            "outbox.attempts.max=1000",
            "outbox.consumer.payments.concurrency=1",
            "outbox.inbox.parking.order=reject",
            "outbox.consumer.skipping.on-failure=skip",
            "outbox.consumer.skipping.concurrency=1",
            "outbox.consumer.skipping.attempts.max=1",
            "outbox.inbox.skipping.order=reject",
            "outbox.consumer.batched.batch-size=5",
            "outbox.consumer.batched.slow-after=1h",
            "outbox.consumer.orders.batch-size=5",
            "outbox.consumer.orders.slow-after=1h",
            "outbox.consumer.payments.on-failure=retry"
        })
@Tag("smoke")
@Tag("guard")
class TenantDeliveryTest {

    @Inject
    TestOutbox outbox;

    @Inject
    Books books;

    @Inject
    @Any
    Instance<Object> beans;

    private Nodes nodes;

    @BeforeEach
    void prepare() {
        TenantShop.reset();
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private static void awaitEffects(String... effects) {
        eventually().untilAsserted(() -> assertThat(Effects.all()).containsExactlyInAnyOrder(effects));
    }

    private static List<String> effectsOf(String tenant) {
        return Effects.all().stream()
                .filter(effect -> effect.startsWith(tenant + ":"))
                .map(effect -> effect.substring(tenant.length() + 1))
                .toList();
    }

    private static void awaitAcks(List<String> acked, int count) {
        eventually().until(() -> acked.size() == count);
    }

    @Test
    void anEventThatIsRetriedInPlaceBlocksOnlyItsOwnTenant() {
        POISON.addAll(List.of("acme:a1", "acme:first"));
        nodes.start()
                .receive(
                        "payments",
                        List.of(
                                paid("acme", "a", 1),
                                paid("acme", "a", 2),
                                ofCustomer("A", "first"),
                                ofCustomer("A", "second"),
                                paid("globex", "a", 1),
                                ofCustomer("G", "first")));
        awaitEffects("globex:a1", "globex:first");

        POISON.clear();

        eventually().until(() -> effectsOf("acme").size() == 4);
        assertThat(effectsOf("acme")).containsSubsequence("a1", "a2").containsSubsequence("first", "second");
    }

    @Test
    void aDerivedEventWaitsForAnEarlierOneWhoseTenantIsStillMissing() {
        nodes.start()
                .receive(
                        "payments",
                        List.of(ofCustomer("new", "first"), ofCustomer("A", "second"), paid("acme", "b", 1)));
        awaitEffects("acme:b1");

        CUSTOMERS.put("new", "acme");

        eventually().untilAsserted(() -> assertThat(effectsOf("acme")).containsExactly("b1", "first", "second"));
    }

    @Test
    void parkedEventsBlockOnlyTheirOwnTenant() {
        POISON.addAll(List.of("acme:a1", "acme:anvil"));
        outbox.runAs("acme", () -> List.of("anvil", "rocket").forEach(name -> books.place("42", name)));
        outbox.runAs("globex", () -> books.place("42", "globe"));
        List<String> acked = nodes.start()
                .receive(
                        "parking",
                        List.of(
                                paid("acme", "a", 1),
                                paid("globex", "a", 1),
                                paid("acme", "a", 2),
                                paid("globex", "a", 2)));
        awaitAcks(acked, 4);
        awaitEffects("globex:a1", "globex:a2", "globex:globe");
        eventually()
                .untilAsserted(() -> assertThat(outbox.parked())
                        .extracting(OutboxMessage::aggregateId)
                        .containsExactlyInAnyOrder("acme/a", "acme/a", "acme/42", "acme/42"));
        assertThat(outbox.forTenant("acme").parked()).hasSize(4);

        POISON.clear();

        eventually().until(() -> effectsOf("acme").size() == 4);
        assertThat(effectsOf("acme")).containsSubsequence("a1", "a2").containsSubsequence("anvil", "rocket");
    }

    @Test
    void aDerivedEventJoinsTheQueueThatWasParkedWithoutATenant() {
        List<String> acked = nodes.start()
                .receive(
                        "parking",
                        List.of(ofCustomer("new", "first"), ofCustomer("A", "second"), paid("globex", "42", 1)));
        awaitAcks(acked, 3);
        assertThat(Effects.all()).containsExactly("globex:421");

        CUSTOMERS.put("new", "acme");

        eventually().untilAsserted(() -> assertThat(effectsOf("acme")).containsExactly("first", "second"));
    }

    @Test
    void aCopyWithoutATenantWaitsForItsTenantsEarlierCopy() {
        POISON.add("acme:first");
        Nodes.Node node = nodes.start();
        awaitAcks(node.receive("parking", List.of(ofCustomer("A", "first"), ofCustomer("new", "second"))), 2);

        CUSTOMERS.put("new", "acme");
        eventually()
                .until(() -> !Effects.strings("SELECT id FROM outbox_waiting WHERE error LIKE '%parked under its%'")
                        .isEmpty());
        POISON.clear();

        eventually().untilAsserted(() -> assertThat(effectsOf("acme")).containsExactly("first", "second"));
    }

    @Test
    void anEventWithoutAUsableTenantIsNeverSkipped() {
        List<String> acked = nodes.start()
                .receive(
                        "skipping",
                        List.of(
                                paid("initech", "a", 1),
                                event("initech", "noted", "b", 1),
                                paid("initech", "b", 2),
                                ofCustomer("new", "derived"),
                                foreign(Map.of("outboxtenant", "x\ny"), Map.of(), "invalid"),
                                paid("acme", "a", 1)));
        awaitEffects("acme:a1");
        eventually()
                .until(() -> Collections.frequency(ASKED, "initech") > 10 && Collections.frequency(ASKED, "none") > 5);
        assertThat(acked).isEmpty();

        KNOWN.add("initech");
        CUSTOMERS.put("new", "globex");

        awaitEffects("acme:a1", "initech:a1", "initech:b2", "globex:derived");
        awaitAcks(acked, 4);
        assertThat(ASKED).doesNotContain("x\ny");
    }

    @Test
    void theInboxPassesSkippedAndUntakenEventsAsTheirTenant() {
        POISON.add("acme:a2");
        List<String> acked = nodes.start()
                .receive(
                        "skipping",
                        List.of(
                                foreign(Map.of("type", "noted"), Map.of(), "needs no tenant"),
                                paid("acme", "a", 1),
                                paid("acme", "a", 2),
                                event("acme", "noted", "a", 3),
                                paid("acme", "a", 4),
                                paid("globex", "a", 1)));

        awaitAcks(acked, 6);

        assertThat(Effects.all()).containsExactlyInAnyOrder("acme:a1", "acme:a4", "globex:a1");
    }

    @Test
    void aStructuredEventNamesItsTenantInItsBody() {
        List<Envelope> events = Stream.of("\"outboxtenant\":\"globex\",", "")
                .map(tenant -> new Envelope(
                        EventMetadata.of(
                                Map.of(), Map.of("content-type", "application/cloudevents+json", "customer", "A")),
                        ("{\"specversion\":\"1.0\",\"id\":\"" + tenant.length() + "\",\"source\":\"/other\"," + tenant
                                        + "\"type\":\"paid\",\"data\":{\"name\":\"body\"}}")
                                .getBytes(UTF_8)))
                .toList();

        nodes.start().receive("payments", events);

        awaitEffects("globex:body", "acme:body");
    }

    @Test
    void interleavedTenantsFormBatchesOfTheirOwn() {
        List<Envelope> events = Stream.of("a", "b", "c", "d")
                .flatMap(aggregate -> Stream.of(paid("acme", aggregate, 1), paid("globex", aggregate, 1)))
                .toList();

        awaitAcks(nodes.start().receive("batched", events), 8);

        assertThat(Ledger.transactions())
                .containsExactly("acme:a1 acme:b1 acme:c1 acme:d1", "globex:a1 globex:b1 globex:c1 globex:d1");
    }

    @Test
    void aConsumerWhoseInterceptorClearsTheTenantGetsNoBatches() {
        Nodes.Node node = nodes.start();
        awaitAcks(node.receive("batched", List.of(paid("acme", "logout", 1), paid("acme", "a", 1))), 2);
        awaitAcks(node.receive("batched", List.of(paid("acme", "b", 1), paid("acme", "c", 1))), 2);

        assertThat(Ledger.transactions()).containsExactly("acme:logout1", "acme:a1", "acme:b1", "acme:c1");
        assertThat(TenantShop.TRIED).allMatch(effect -> effect.startsWith("acme:"));
    }

    @Test
    void aLocalBatchHasOneTenant() {
        IntStream.rangeClosed(1, 3)
                .forEach(number -> Stream.of("acme", "globex")
                        .forEach(tenant -> outbox.runAs(tenant, () -> books.place("42", "n" + number))));

        nodes.start();

        eventually().until(() -> Effects.all().size() == 6);
        assertThat(Ledger.transactions())
                .containsExactlyInAnyOrder("acme:n1 acme:n2 acme:n3", "globex:n1 globex:n2 globex:n3");
    }

    @Test
    void aBatchOfAnUnknownTenantIsParked() {
        awaitAcks(nodes.start().receive("batched", List.of(paid("initech", "a", 1), paid("initech", "a", 2))), 2);
        assertThat(TenantShop.TRIED).isEmpty();

        KNOWN.add("initech");

        eventually().untilAsserted(() -> assertThat(effectsOf("initech")).containsExactly("a1", "a2"));
    }
}
