package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.TenantShop.KNOWN;
import static org.eeoutbox.tests.delivery.TenantShop.POISON;
import static org.eeoutbox.tests.delivery.TenantShop.STORES;
import static org.eeoutbox.tests.delivery.TenantShop.paid;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.internal.TenantDatabase;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.TenantShop.Books;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Acme has a database of its own, and globex uses the default store. With the real relays and delivery engine. */
@OutboxTest(
        beans = TenantShop.class,
        config = {
            TenantShop.ROUTING,
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.skipping.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "outbox.relay.heartbeat=100ms",
            "outbox.attempts.min-delay=1ms",
            "outbox.attempts.max-delay=20ms",
            "outbox.attempts.max=1000",
            "outbox.consumer.parking.slow-after=200ms",
            "outbox.consumer.parking.spare-threads=2",
            "outbox.consumer.skipping.on-failure=skip",
            "outbox.consumer.skipping.concurrency=1",
            "outbox.consumer.skipping.attempts.max=1",
            "outbox.consumer.batched.batch-size=5",
            "outbox.consumer.batched.slow-after=1h"
        })
@Tag("smoke")
@Tag("guard")
class TenantDatabasesTest {

    private static final String EFFECTS = "SELECT name FROM effect ORDER BY id";
    private static final String COPIES = "SELECT aggregateid FROM outbox_event WHERE channel LIKE '%@%'"
            + " UNION ALL SELECT aggregateid FROM outbox_waiting WHERE channel LIKE '%@%'";

    @Inject
    TestOutbox outbox;

    @Inject
    Books books;

    @Inject
    Stores stores;

    @Inject
    @Any
    Instance<Object> beans;

    private TenantDatabase acme;
    private Nodes nodes;
    private Nodes.Node node;

    @BeforeEach
    void prepare() throws SQLException {
        TenantShop.reset();
        acme = new TenantDatabase(TenantShop.EFFECTS);
        nodes = new Nodes(beans);
        node = nodes.start();
        list();
    }

    @AfterEach
    void stop() throws SQLException {
        STORES.clear();
        acme.resume();
        nodes.close();
        acme.close();
    }

    private void list() {
        STORES.put("acme", acme.source());
        node.serve(stores.refresh().get(0));
    }

    private void awaitInAcme(String query, String... rows) {
        eventually().untilAsserted(() -> {
            Nodes.makeRetriesDue();
            node.pollListed();
            assertThat(acme.strings(query)).containsExactly(rows);
        });
    }

    private void deliver(String channel, Envelope... events) {
        List<String> acked = node.receive(channel, List.of(events));
        eventually().until(() -> acked.size() == events.length);
    }

    /** Twelve events for each store, interleaved. Those of acme's store belong to six tenants. */
    private static List<Envelope> interleaved() {
        IntStream.range(0, 6).forEach(number -> KNOWN.add("acme-" + number));
        return IntStream.range(0, 12)
                .boxed()
                .flatMap(number ->
                        Stream.of(paid("acme-" + number % 6, "n" + number, 1), paid("globex", "n" + number, 1)))
                .toList();
    }

    @Test
    void anEventIsReprocessedInItsTenantsDatabase() {
        outbox.runAs("acme", () -> books.place("42", "anvil"));
        awaitInAcme("SELECT aggregateid FROM outbox_published", "acme/42");
        awaitInAcme("SELECT consumer FROM outbox_consumer WHERE channel = 'orders'", "orders");
        UUID id =
                UUID.fromString(acme.strings("SELECT id FROM outbox_published").get(0));
        Schema tables = new Schema(acme.source(), Schema.Mode.VALIDATE, TableNames.DEFAULT);

        new OperationsDatabase(acme.source(), tables).as("olga").reprocess(id, "orders", Intent.because("OPS-19"));

        awaitInAcme(EFFECTS, "acme:anvil", "acme:anvil");
        assertThat(Effects.all()).isEmpty();
    }

    @Test
    void effectsAndCopiesAreInTheTenantsDatabase() {
        POISON.addAll(List.of("acme:a1", "acme:anvil"));
        outbox.runAs("acme", () -> books.place("42", "anvil"));
        awaitInAcme(COPIES, "acme/42");
        deliver("batched", paid("acme", "a", 1), paid("globex", "a", 1), paid("acme", "a", 2), paid("acme", "b", 1));
        assertThat(acme.strings(COPIES)).containsExactlyInAnyOrder("acme/42", "acme/a", "acme/a");
        assertThat(Effects.strings(COPIES)).isEmpty();

        POISON.remove("acme:a1");
        awaitInAcme(EFFECTS, "acme:b1", "acme:a1", "acme:a2");
        POISON.clear();
        awaitInAcme(EFFECTS, "acme:b1", "acme:a1", "acme:a2", "acme:anvil");

        assertThat(Effects.all()).containsExactly("globex:a1");
        assertThat(Effects.strings("SELECT consumer FROM outbox_inbox")).hasSize(1);
    }

    @Test
    void laterEventsJoinWhatWasParkedWhileTheirTenantWasUnknown() {
        KNOWN.remove("acme");
        POISON.add("acme:a1");
        deliver("batched", paid("acme", "a", 1));
        KNOWN.add("acme");
        deliver("batched", paid("acme", "a", 2), paid("acme", "b", 1), paid("acme", "a", 3));
        assertThat(Effects.strings(COPIES)).containsExactly("acme/a", "acme/a", "acme/a");

        POISON.clear();

        awaitInAcme(EFFECTS, "acme:b1", "acme:a1", "acme:a2", "acme:a3");
        assertThat(Effects.all()).isEmpty();
    }

    @Test
    void theEventsOfARemovedStoreAreKeptAndFollowItsOwnCopies() {
        POISON.add("acme:a1");
        deliver("parking", paid("acme", "a", 1));
        node.forget(stores.listed().get(0));
        STORES.clear();
        stores.refresh();
        deliver("parking", paid("acme", "a", 2));
        awaitError("%has no store%");

        list();
        awaitError("%parked under its tenant%");
        POISON.clear();

        awaitInAcme(EFFECTS, "acme:a1", "acme:a2");
        assertThat(Effects.all()).isEmpty();
    }

    private static void awaitError(String pattern) {
        eventually()
                .until(() -> !Effects.strings("SELECT id FROM outbox_waiting WHERE error LIKE '" + pattern + "'")
                        .isEmpty());
    }

    @Test
    void anOutageCostsNoAttemptAndStopsNoOtherTenant() {
        acme.stop();
        List<String> acked = node.receive("skipping", interleaved());
        eventually().until(() -> Effects.all().size() == 12);
        assertThat(acked).isEmpty();

        acme.resume();

        eventually().until(() -> acked.size() == 24);
        assertThat(acme.strings(EFFECTS)).hasSize(12).doesNotHaveDuplicates();
        assertThat(Effects.all()).allMatch(effect -> effect.startsWith("globex:"));
    }

    @Test
    void aHangingStoreLeavesOtherTenantsTheirThread() {
        acme.hang();
        List<String> acked = node.receive("parking", interleaved());
        eventually().until(() -> Effects.all().size() == 12);

        acme.resume();

        eventually().until(() -> acked.size() == 24);
        assertThat(acme.strings(EFFECTS)).hasSize(12).doesNotHaveDuplicates();
        assertThat(Effects.strings(COPIES)).isEmpty();
    }

    @Test
    void aCopyThatWaitsForAnotherStoreDoesNotPauseTheDefaultStore() {
        KNOWN.remove("acme");
        deliver("parking", paid("acme", "a", 1));
        acme.stop();
        KNOWN.add("acme");
        eventually()
                .until(() -> !Effects.strings("SELECT id FROM outbox_waiting WHERE error LIKE '%refused%'")
                        .isEmpty());

        assertThat(nodes.unavailable).isEmpty();
        acme.resume();
        awaitInAcme(EFFECTS, "acme:a1");
    }

    @Test
    void aStoreWithoutItsTablesCostsNoAttempt() throws SQLException {
        try (TenantDatabase initech =
                new TenantDatabase(TenantShop.EFFECTS, "CREATE TABLE outbox_schema (other int)")) {
            KNOWN.add("initech");
            STORES.put("initech", initech.source());
            List<String> acked = node.receive("skipping", List.of(paid("initech", "a", 1), paid("globex", "a", 1)));
            eventually().until(() -> Collections.frequency(TenantShop.ASKED, "initech") >= 2);
            // The channel has one thread, so the call has failed before this one begins.
            deliver("skipping", paid("globex", "b", 1));
            assertThat(acked).isEmpty();

            initech.execute("DROP TABLE outbox_schema");

            eventually().until(() -> acked.size() == 2);
            assertThat(initech.strings(EFFECTS)).containsExactly("initech:a1");
        }
    }
}
