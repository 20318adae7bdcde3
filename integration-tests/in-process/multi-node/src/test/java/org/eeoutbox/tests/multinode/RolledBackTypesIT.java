package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An application reads its own topic, which has events of types or classes that only another of its releases knows. */
@NullMarked
@Tag("smoke")
@Tag("guard")
class RolledBackTypesIT extends Releases {

    private static final String GROUP = "mp.messaging.incoming.orders-loopback.group.id";

    @Outboxed(aggregate = "order", type = "order.refunded", channel = "orders")
    public record Refunded(@AggregateId String order) {}

    @Outboxed(aggregate = "card", type = "card.changed", channel = "orders")
    public sealed interface Card {
        @AggregateId
        String id();

        record Blocked(String id) implements Card {}

        record Issued(String id) implements Card {}
    }

    @ApplicationScoped
    static class RefundBilling {
        @Incoming("orders")
        @Idempotent("billing")
        void on(Refunded event) {
            Shop.effect("billing refund " + event.order());
        }
    }

    /** Without the inbox, a second copy would show. */
    @ApplicationScoped
    static class Refunds {
        @Incoming("orders")
        void on(Refunded event) {
            Shop.effect("refunds " + event.order());
        }
    }

    @ApplicationScoped
    static class Notes {
        @Incoming("orders")
        @Idempotent("notes")
        void on(@ConsumedEvent(type = "order.noted") String event) {
            Shop.effect("notes " + event);
        }
    }

    @ApplicationScoped
    static class BlockedCards {
        @Incoming("orders")
        @Idempotent("cards")
        void on(Card.Blocked event) {
            Shop.effect("cards " + event.id());
        }
    }

    @ApplicationScoped
    static class AllCards {
        @Incoming("orders")
        @Idempotent("cards")
        void on(Card event) {
            Shop.effect("cards " + event.id());
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @BeforeEach
    void readOwnTopic() throws SQLException {
        useBroker(Deployed.Source.LOOPBACK);
        settings.put(GROUP, "shop");
        database.execute("DELETE FROM outbox_node_consumer");
    }

    @Test
    void theStatusPrintsTheDiscardForATypeThatWillNotReturn() throws Exception {
        Release next = deployNew();
        next.fire(List.of(message("order.refunded", "o1")
                .unordered()
                .availableAt(Instant.now().plus(Duration.ofDays(30)))
                .build()));
        stop(next);
        letAMonthPass();
        deployOld();
        awaitUnknown(1);

        paste(row("orders@billing").suggestions().get(1).command().replace("--dry-run", "--yes"));

        assertThat(copies()).containsExactly("orders@Refunds");
        assertThat(row("orders@billing").cause()).isEqualTo("none");
    }

    @Test
    void scheduledEventsWaitForTheReturnOfARelease() throws SQLException {
        stop(deployNew());
        Release next = deployNew();
        next.fire(IntStream.range(0, 10)
                .mapToObj(i -> message("order.refunded", "o" + i)
                        .unordered()
                        .availableAt(Instant.now().plus(Duration.ofDays(30)))
                        .build())
                .toList());
        stop(next);
        letAMonthPass();

        Release old = deployOld();
        awaitPublished(10);
        assertThat(database.strings("SELECT node FROM outbox_node_consumer WHERE consumer = 'Refunds'"))
                .as("only the newest description stays")
                .hasSize(1);

        assertThat(copies()).hasSize(20).containsOnly("orders@billing", "orders@Refunds");
        awaitUnknown(10);
        assertThat(row("orders@billing").status().reason()).contains("10 events", "'order.refunded'");
        // The row of an absent consumer raises an alert once its copies are late.
        database.execute("UPDATE outbox_waiting SET available_at = available_at - INTERVAL '1' HOUR,"
                + " occurred_at = occurred_at - INTERVAL '1' HOUR WHERE channel = 'orders@Refunds'");
        old.node().report();
        assertThat(row("orders@Refunds").shownState()).isEqualTo("unserved");
        assertThat(logged("OUTBOX-367")).anyMatch(line -> line.contains("'Refunds'"));
        stop(old);
        returnOfTheRelease();
        assertThat(effects("billing")).hasSize(10).doesNotHaveDuplicates();
        assertThat(effects("refunds")).hasSize(10).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"1, warn", "10, reject"})
    void eventsInTheTopicKeepTheirOrderWhileOtherConsumersGoOn(String batchSize, String order) throws SQLException {
        settings.put("outbox.consumer.orders.batch-size", batchSize);
        settings.put("outbox.inbox.billing.order", order);
        stop(deployNew());
        Release old = deployOld();

        receive(
                old,
                record("order's $placed", 1),
                record("order.refunded", 2),
                record("order.noted", 3),
                record("order's $placed", 4));

        assertThat(effectsSoFar("billing")).containsExactly("billing a");
        assertThat(effectsSoFar("mailer")).hasSize(2);
        stop(old);
        returnOfTheRelease();
        assertThat(effects("refunds")).hasSize(1);
        assertThat(effects("notes")).hasSize(1);
        assertThat(effectsSoFar("billing")).containsExactly("billing a", "billing refund a", "billing a");
    }

    @Test
    void aCopyForARunningNodeSurvivesItsRollback() throws SQLException {
        Release old = deployOld();
        Release next = deployIdle(
                Placed.class, Billing.class, Mailer.class, Refunded.class, RefundBilling.class, Refunds.class);
        database.execute("UPDATE outbox_channel SET paused_since = CURRENT_TIMESTAMP WHERE channel LIKE '%@%'");
        receive(old, record("order.refunded", 1));
        stop(next);
        stop(old);
        database.execute("UPDATE outbox_channel SET paused_since = NULL");

        deployOld();

        awaitUnknown(1);
        assertThat(copies()).containsExactlyInAnyOrder("orders@billing", "orders@Refunds");
    }

    @ParameterizedTest
    @ValueSource(classes = {BlockedCards.class, AllCards.class})
    void aRenamedRecordIsKeptAndNamedUntilItIsRepaired(Class<?> consumer) throws Exception {
        Release renamed = deploy(Card.class, consumer);

        receive(renamed, card("Barred"));

        assertThat(copies()).containsExactly("orders@cards");
        awaitUnknown(1);
        assertThat(row("orders@cards").status().reason()).contains("'RolledBackTypesIT.Card.Barred'", "outbox_subtype");
        paste("outboxctl repair "
                + database.strings("SELECT id FROM outbox_waiting").get(0)
                + " --set-header outbox_subtype=RolledBackTypesIT.Card.Blocked --reason renamed --yes");
        assertThat(effects("cards")).containsExactly("cards a");
    }

    @Test
    void eventsThatNoReleaseWaitsForAreSkipped() throws SQLException {
        stop(deployNew());
        Release old = deploy(Placed.class, Billing.class, Card.class, BlockedCards.class);
        Envelope foreign = record(Map.of("type", "order.refunded", "source", "/other"), Map.of());
        Envelope appendedForOthers = record(Map.of("type", "order.exported"), Map.of());
        String later = Instant.now().plus(Duration.ofMinutes(5)).toString();
        Envelope appendedAfterItsConsumerLeft = record(Map.of("type", "order.noted", "time", later), Map.of());

        receive(old, foreign, appendedForOthers, appendedAfterItsConsumerLeft, card("Issued"));
        old.fire(List.of(message("order.noted", "b").build()));
        awaitPublished(1);

        assertThat(copies()).isEmpty();
        assertThat(logged("OUTBOX-36")).isEmpty();
    }

    @Test
    void aKnownTypeIsSkippedOnceItsConsumerIsRemoved() throws SQLException {
        stop(deployNew());

        receive(deploy(Placed.class, Billing.class, Refunded.class), record("order.refunded", 1));

        assertThat(copies()).isEmpty();
    }

    @Test
    void anotherGroupsConsumerGetsNoCopy() throws SQLException {
        stop(deployNew());
        settings.put(GROUP, "warehouse");

        receive(deploy(Placed.class, Printer.class), record("order.refunded", 1));

        assertThat(copies()).isEmpty();
        assertThat(logged("OUTBOX-36")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"outbox.consumer.orders.on-failure, retry, true", "outbox.consumer.orders.unknown-types, skip, false"})
    void otherSettingsSkipAndWarnUnlessThatWasChosen(String key, String value, boolean warns) throws SQLException {
        settings.put(key, value);
        stop(deployNew());

        receive(deployOld(), record("order.refunded", 1));

        assertThat(copies()).isEmpty();
        assertThat(logged("OUTBOX-368"))
                .hasSize(warns ? 2 : 0)
                .allMatch(line -> line.contains("'order.refunded'") && line.contains(key));
    }

    private Release deployOld() {
        return deploy(Placed.class, Billing.class, Mailer.class);
    }

    private Release deployNew() {
        return deploy(
                Placed.class,
                Billing.class,
                Mailer.class,
                Refunded.class,
                RefundBilling.class,
                Refunds.class,
                Notes.class);
    }

    private void returnOfTheRelease() throws SQLException {
        database.execute("UPDATE outbox_waiting SET available_at = occurred_at WHERE error_kind = 'unknown-type'");
        deployNew();
    }

    private void letAMonthPass() throws SQLException {
        String month = " - INTERVAL '31' DAY";
        database.execute(
                "UPDATE outbox_waiting SET occurred_at = occurred_at" + month + ", available_at = available_at" + month,
                "UPDATE outbox_rollout SET seen_at = seen_at" + month,
                "UPDATE outbox_node_consumer SET described_at = described_at" + month,
                "DELETE FROM outbox_report",
                "DELETE FROM outbox_node");
    }

    private static OutboxMessage.Builder message(String type, String order) {
        return OutboxMessage.about("order", order).channel("orders").type(type).json("{\"order\":\"" + order + "\"}");
    }

    private static Envelope card(String name) {
        return record(
                Map.of("type", "card.changed"), Map.of(Outboxed.SUBTYPE_HEADER, "RolledBackTypesIT.Card." + name));
    }

    private static Envelope record(String type, int sequence) {
        return record(
                Map.of("type", type, "sequence", "" + sequence, "previoussequence", "" + (sequence - 1)), Map.of());
    }

    /** A record that was published ten minutes ago. */
    private static Envelope record(Map<String, String> attributes, Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(Map.of(
                "source",
                Node.SOURCE,
                "channel",
                "orders",
                "aggregatetype",
                "order",
                "subject",
                "a",
                "schemaversion",
                "1"));
        all.put("id", UUID.randomUUID().toString());
        all.put("time", Instant.now().minus(Duration.ofMinutes(10)).toString());
        all.putAll(attributes);
        return new Envelope(
                EventMetadata.of(all, headers), "{\"order\":\"a\",\"id\":\"a\"}".getBytes(StandardCharsets.UTF_8));
    }

    private static void receive(Release release, Envelope... records) {
        var acks = List.of(records).stream().map(release.node()::receive).toList();
        acks.forEach(ack -> Deployed.eventually(ack::isDone));
    }

    private void awaitPublished(int events) {
        Deployed.eventually(() -> database.strings("SELECT type FROM outbox_published WHERE channel = 'orders'")
                        .size()
                == events);
    }

    private void awaitUnknown(int copies) {
        Deployed.eventually(() -> database.strings("SELECT type FROM outbox_waiting WHERE error_kind = 'unknown-type'")
                        .size()
                == copies);
    }

    private List<String> copies() throws SQLException {
        return database.strings("SELECT channel FROM outbox_event UNION ALL SELECT channel FROM outbox_waiting");
    }

    private List<String> effectsSoFar(String consumer) throws SQLException {
        return database.strings("SELECT name FROM effect WHERE name LIKE ? ORDER BY id", consumer + " %");
    }
}
