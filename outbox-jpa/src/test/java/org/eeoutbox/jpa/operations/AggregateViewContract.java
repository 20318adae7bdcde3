package org.eeoutbox.jpa.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.f4b6a3.uuid.UuidCreator;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.operations.SubmittedForm;
import org.eeoutbox.jpa.capture.JdbcParking;
import org.eeoutbox.jpa.operations.view.Views;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.operations.SearchResult;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The view of an aggregate and the search, on every database and under the production roles. The store moves the rows. The test
 * kit's AggregateViewTest has the rules of evidence, with real consumers.
 */
abstract class AggregateViewContract {

    static final Intent WHY = Intent.because("OPS-17");
    static final AggregateRef ORDER = AggregateRef.of("order", "42");
    static final String BILLING = "orders-in@billing";
    private static final String SHIPPING = "orders-in@shipping";

    @AutoClose
    private static final Jsonb JSONB = JsonbBuilder.create();

    private static final Limits LIMITS = new Limits(100, 4_000_000, Duration.ofSeconds(60));

    Schema schema;
    OutboxInspection inspection;
    private OutboxOperations operations;
    private OutboxStore relay;
    private Parking writer;

    /** Drops all tables, and runs the scripts. */
    abstract void install();

    abstract DataSource owner();

    abstract DataSource as(String role);

    @BeforeEach
    void open() {
        install();
        schema = new Schema(owner(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        DataSource ofRelay = as("outbox_relay");
        OperationsDatabase database = new OperationsDatabase(as("outbox_operator"), schema);
        inspection = database.inspectAs("alice");
        operations = database.as("alice");
        relay = new JdbcOutboxStore(ofRelay, schema, 2, true);
        relay.open(Set.of("orders", BILLING, SHIPPING));
        writer = new JdbcParking(ofRelay, schema, 2);
    }

    @Test
    void anIncidentIsShownAtEachStep() throws SQLException {
        UUID first = fire("42");
        UUID second = fire("42");
        assertThat(summaries()).containsExactly("PENDING", "PENDING");
        publish("orders");
        processed("shipping", first);
        processed("shipping", second);
        UUID repaired = park(BILLING, first, 1);
        UUID discarded = park(BILLING, second, 2);
        quarantine(BILLING);

        assertThat(summaries())
                .containsExactly(
                        "PUBLISHED billing=WAITING shipping=PROCESSED",
                        "PUBLISHED billing=QUARANTINED shipping=PROCESSED");
        assertThat(events().get(1).consumers().get(0).failure())
                .contains(new EventInfo.Failure(1, "Broken", "No price"));

        operations.repair(repaired, Repair.payload("secret".getBytes(UTF_8)), WHY);
        operations.republish(repaired, WHY);
        assertThat(summaries().get(1)).isEqualTo("PUBLISHED billing=PARKED shipping=PROCESSED");
        processed("billing", first);
        publish(BILLING);
        quarantine(BILLING);
        operations.discard(discarded, WHY);

        assertThat(audit(first)).containsExactly("republish", "repair");
        assertThat(audit(repaired)).containsExactly("republish", "repair");
        assertThat(search(first.toString()).events()).containsExactly(events().get(events().size() - 1));
        assertThat(search("42").aggregates()).containsExactly(ORDER);
        assertThat(inspection.aggregate(ORDER, 50).notes()).isEmpty();
        assertThat(audit(second)).containsExactly("discard");
        assertThat(summaries())
                .containsExactly(
                        "PUBLISHED billing=DISCARDED shipping=PROCESSED",
                        "PUBLISHED billing=PROCESSED shipping=PROCESSED");
    }

    @Test
    void aServiceThatOnlyConsumesFindsTheRepairOfADeliveredCopy() throws SQLException {
        UUID original = UuidCreator.getTimeOrderedEpoch();
        UUID copy = park(BILLING, original, 1);
        quarantine(BILLING);
        operations.repair(copy, Repair.payload("mended".getBytes(UTF_8)), WHY);
        operations.republish(copy, WHY);
        processed("billing", original);
        publish(BILLING);

        assertThat(summaries()).containsExactly("RECEIVED billing=PROCESSED shipping=UNKNOWN");
        assertThat(audit(original)).containsExactly("republish", "repair");
        assertThat(search(original.toString()).events()).isEqualTo(events());
    }

    @Test
    void aQuarantinedDuplicateOfAProcessedEventIsNamed() throws SQLException {
        UUID original = UuidCreator.getTimeOrderedEpoch();
        park(BILLING, original, 1);
        processed("billing", original);
        assertThat(events().get(0).consumers().get(0).explanation()).endsWith("will be a duplicate.");

        quarantine(BILLING);

        assertThat(events().get(0).consumers().get(0).explanation())
                .contains("is quarantined", "discard it for this consumer");
    }

    @Test
    void anIdIsFoundInEveryTableWhateverItsType() throws SQLException {
        for (String type : List.of("published", "discarded", "quarantined", "waiting", "pending")) {
            UUID id = fire(message("orders", type, "42"));
            switch (type) {
                case "published" -> publish("orders");
                case "discarded" -> operations.discard(id, WHY);
                case "quarantined" -> quarantine("orders");
                case "waiting" -> fail("orders", Optional.of(Duration.ofHours(1)));
                default -> fire("420");
            }
        }
        update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on)"
                        + " VALUES ('billing', '/pay#payments', 'payment', 'p-7', 3, CURRENT_DATE)");

        assertThat(search(" 42\n").aggregates())
                .extracting(AggregateRef::type)
                .containsExactly("discarded", "pending", "published", "quarantined", "waiting");
        assertThat(search("p-7").aggregates()).containsExactly(AggregateRef.of("payment", "p-7"));
        assertThat(inspection.aggregate(AggregateRef.of("payment", "p-7"), 1).progress())
                .extracting(AggregateView.Progress::sequence)
                .containsExactly(3L);
        for (String text : List.of("", " ", "4", "4%", "4_", "P-7", "'", "\0", "\uD800", "x".repeat(300))) {
            assertThat(search(text)).isEqualTo(new Views.Matches(List.of(), List.of(), List.of()));
        }
        String id = fire("43").toString();
        assertThat(search(id.toUpperCase(Locale.ROOT)).events())
                .extracting(EventView::id)
                .containsExactly(id);
    }

    @Test
    void aRejectedOperationInventsNoEvent() {
        fire("42");
        quarantine("orders");

        operations.skip(new AggregateKey("orders", "order", "42"), UUID.randomUUID(), WHY);

        assertThat(summaries()).containsExactly("QUARANTINED");
        assertThat(inspection.aggregate(ORDER, 1).actions())
                .extracting(AuditEntry::action)
                .containsExactly("skip");
    }

    @Test
    void theFailedConsumerStaysWithItsError() {
        UUID id = fire("42");
        for (Optional<Duration> retryAfter : List.of(Optional.of(Duration.ZERO), Optional.of(Duration.ofHours(1)))) {
            settle(
                    "orders",
                    claimed -> new Outcome(
                            List.of(),
                            List.of(new Failed(
                                    claimed.get(0).withFailedConsumer("billing").withStackTrace("at Invoices"),
                                    true,
                                    "Broken",
                                    "Invoices.send: No price",
                                    retryAfter,
                                    true))));
            assertThat(summaries()).containsExactly("WAITING billing=WAITING");
        }

        operations.skip(new AggregateKey("orders", "order", "42"), id, WHY);
        assertThat(summaries()).containsExactly("SKIPPED billing=SKIPPED");
        operations.republish(id, WHY);
        assertThat(summaries()).containsExactly("WAITING billing=WAITING");
        assertThat(operations.stackTrace(id)).contains("at Invoices");
    }

    @Test
    void theAuditsColumnsDecideWhateverItsSentencesSay() throws SQLException {
        UUID discarded = discardOneAndFailToDiscardAnother();

        update("UPDATE outbox_audit SET detail = 'Reworded.'");

        assertOnlyOneIsDiscarded(discarded);
    }

    @Test
    void anAuditRowWithoutThoseColumnsIsReadFromItsSentence() throws SQLException {
        UUID discarded = discardOneAndFailToDiscardAnother();

        update("UPDATE outbox_audit SET done = NULL, event_type = NULL, event_sequence = NULL");

        assertOnlyOneIsDiscarded(discarded);
        assertThat(inspection.audit(Optional.empty(), 50, Optional.empty()).items())
                .extracting(entry -> entry.detail().orElseThrow())
                .contains("Event " + discarded + " of type placed with sequence 1 is deleted and will not be sent."
                        + " It is deleted for all consumers of the channel, which are unknown.")
                .anyMatch(detail -> detail.startsWith("Nothing was done. "));
    }

    private UUID discardOneAndFailToDiscardAnother() {
        UUID id = fire("42");
        operations.discard(id, WHY);
        operations.discard(id, Intent.because("too late"));
        operations.skip(new AggregateKey("orders", "payment", "42"), UUID.randomUUID(), WHY);
        return id;
    }

    private void assertOnlyOneIsDiscarded(UUID id) {
        assertThat(summaries()).containsExactly("DISCARDED");
        assertThat(events().get(0).type()).contains("placed");
        assertThat(events().get(0).sequence()).hasValue(1);
        assertThat(search("42").aggregates()).containsExactly(ORDER);
        assertThat(operations.republish(id, WHY).explanation()).endsWith("(OPS-17).");
    }

    @Test
    void anEventThatOnlyTheAuditNamesIsUnknown() throws SQLException {
        UUID id = fire("42");
        publish("orders");
        inspection.reveal(id, "OPS-17");
        update("DELETE FROM outbox_published");

        assertThat(summaries()).containsExactly("UNKNOWN");
    }

    @ParameterizedTest
    @CsvSource({"true, its", "false, all that channel's"})
    void onlyThePausesOfTheAggregatesOwnConsumersAreNoted(boolean parks, String whose) throws SQLException {
        park(BILLING, fire("42"), 1);
        update(
                "INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at, paused_since) VALUES"
                        + " ('orders-in', 'billing', FALSE, ?, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP),"
                        + " ('invoices', 'mailer', TRUE, TRUE, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)",
                parks);

        assertThat(inspection.aggregate(ORDER, 10).notes())
                .filteredOn(note -> note.contains("paused"))
                .containsExactly(
                        "The consumer 'billing' of the channel 'orders-in' is paused, so " + whose + " events wait.");
    }

    @Test
    void aLongHistoryIsCutWithoutMistakingItsCopiesForReceivedEvents() {
        UUID old = fire("42");
        IntStream.range(0, 5).forEach(i -> fire("42"));
        publish("orders");
        park(BILLING, old, 1);
        quarantine(BILLING);

        AggregateView view = inspection.aggregate(ORDER, 1);

        assertThat(view.truncated()).isTrue();
        assertThat(view.events().stream().map(AggregateViewContract::summary))
                .containsExactly(
                        "PUBLISHED billing=UNKNOWN shipping=UNKNOWN", "PUBLISHED billing=QUARANTINED shipping=UNKNOWN");
    }

    @Test
    void aListNamesAParkedEventByItsOwnIdAndItsConsumer() {
        UUID original = UuidCreator.getTimeOrderedEpoch();
        UUID copy = park(BILLING, original, 701);
        quarantine(BILLING);
        EventCriteria all = EventCriteria.in(EventState.QUARANTINED);

        for (EventCriteria criteria : List.of(all.channel("orders-in").includeParked(), all.consumer("billing"))) {
            assertThat(list(criteria))
                    .extracting(
                            each -> each.eventId() + " " + each.eventSequence().orElseThrow() + " " + each.channel()
                                    + " " + each.consumer().orElseThrow() + " "
                                    + each.stored().id())
                    .containsExactly(original + " 701 orders-in billing " + copy);
        }
        for (EventCriteria criteria : List.of(
                all.channel("orders-in"),
                all.channel("orders").includeParked(),
                all.channel("orders").consumer("billing"),
                all.consumer("Billing"))) {
            assertThat(list(criteria)).isEmpty();
        }
    }

    private List<ListedEvent> list(EventCriteria criteria) {
        return inspection.events(criteria, 10, Optional.empty()).items();
    }

    @Test
    void aFormsSecondSubmissionRollsBackAndFindsTheFirstOnesEntry() throws SQLException {
        UUID id = fire("42");
        publish("orders");
        processed("billing", id);
        update("INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at)"
                + " VALUES ('orders', 'billing', TRUE, CURRENT_TIMESTAMP)");
        SubmittedForm second = new SubmittedForm("one");
        assertThat(second.earlierRun(inspection)).isEmpty();
        assertThat(new SubmittedForm("one")
                        .run(() -> operations.reprocess(id, "billing", WHY))
                        .done())
                .isTrue();
        update("DELETE FROM outbox_waiting");

        assertThatThrownBy(() -> second.run(() -> operations.reprocess(id, "billing", WHY)))
                .isInstanceOf(OutboxStoreException.class);

        assertThat(second.earlierRun(inspection)).map(AuditEntry::action).hasValue("reprocess");
        assertThat(new SubmittedForm("two")
                        .run(() -> operations.reprocess(id, "billing", WHY))
                        .done())
                .isTrue();
    }

    @Test
    void aPageFollowsItsPredecessorAlthoughEventsComeAndGo() throws SQLException {
        List<UUID> ids = IntStream.range(0, 5).mapToObj(i -> fire("42")).toList();
        publish("orders");
        Optional<String> next = inspection.aggregate(ORDER, 2).next();
        fire("42");

        AggregateView second = inspection.aggregate(ORDER, 2, next);
        assertThat(second.events())
                .extracting(event -> event.sequence().orElseThrow())
                .containsExactly(3L, 2L);
        assertThat(second.total()).hasToString("6");

        update("DELETE FROM outbox_published WHERE id = ?", ids.get(3));
        assertThat(inspection.aggregate(ORDER, 50, next).events())
                .extracting(event -> event.sequence().orElseThrow())
                .endsWith(3L, 2L, 1L);
    }

    @Test
    void aConsumerKeepsItsWholeNameAlthoughItsChannelIsCut() throws SQLException {
        String consumer = "c".repeat(100);
        UUID id = fire("42");
        publish("orders");
        processed(consumer, UUID.randomUUID());
        park(Parking.channel("orders", consumer), id, 1);

        assertThat(summaries()).containsExactly("PUBLISHED " + consumer + "=PARKED");
    }

    @Test
    void theViewIsJsonWithoutPayloadsOrHeaders() {
        park(BILLING, fire("42"), 1);

        assertThat(JSONB.toJson(inspection.aggregate(ORDER, 1)))
                .contains("\"state\":\"PARKED\"")
                .doesNotContain("secret");
    }

    @Test
    void badArgumentsAreRejected() {
        assertThatThrownBy(() -> inspection.aggregate(ORDER, 0)).hasMessageContaining("from 1 to 1000");
        assertThatThrownBy(() -> inspection.aggregate(AggregateRef.of("order", "\0"), 1))
                .hasMessageContaining("U+0000");
        assertThatThrownBy(() -> inspection.search("42", Optional.of(" "))).hasMessageContaining("invalid name");
    }

    private static OutboxMessage.Builder message(String channel, String type, String id) {
        return OutboxMessage.about(type, id)
                .channel(channel)
                .type("placed")
                .header("card", "secret")
                .json("\"secret\"");
    }

    UUID fire(String id) {
        return fire(message("orders", "order", id));
    }

    private UUID fire(OutboxMessage.Builder message) {
        UUID id = UuidCreator.getTimeOrderedEpoch();
        writer.park(id, message.build(), false, null);
        return id;
    }

    UUID park(String channel, UUID original, long sequence) {
        OutboxMessage.Builder copy = message(channel, "order", "42");
        Map.of(
                        "id",
                        original,
                        "source",
                        "/shop",
                        "channel",
                        "orders",
                        "subject",
                        42,
                        "aggregatetype",
                        "order",
                        "sequence",
                        sequence)
                .forEach((name, value) -> copy.header("ce." + name, value.toString()));
        UUID id = UUID.randomUUID();
        writer.park(id, copy.build(), false, null);
        return id;
    }

    void processed(String consumer, UUID event) throws SQLException {
        update(
                "INSERT INTO outbox_inbox (consumer, event_id, processed_at) VALUES (?, ?, CURRENT_TIMESTAMP)",
                consumer,
                event.toString());
    }

    void update(String statement, Object... parameters) throws SQLException {
        try (Connection connection = owner().getConnection()) {
            schema.context().on(connection).update(statement, parameters);
        }
    }

    void publish(String channel) {
        settle(channel, Outcome::published);
    }

    void quarantine(String channel) {
        fail(channel, Optional.empty());
    }

    private void fail(String channel, Optional<Duration> retryAfter) {
        settle(
                channel,
                events -> new Outcome(
                        List.of(), List.of(new Failed(events.get(0), true, "Broken", "No price", retryAfter, true))));
    }

    private void settle(String channel, Function<List<Claimed>, Outcome> outcome) {
        for (ShardId shard : relay.pending(Set.of(channel))) {
            try (Claim claim = relay.claim(shard, LIMITS).orElseThrow()) {
                claim.settle(claim.events().isEmpty() ? Outcome.NONE : outcome.apply(claim.events()));
            }
        }
    }

    private List<EventView> events() {
        return inspection.aggregate(ORDER, 50).events();
    }

    List<String> summaries() {
        return events().stream().map(AggregateViewContract::summary).toList();
    }

    private static String summary(EventView event) {
        return event.consumers().stream()
                .map(consumer -> " " + consumer.name() + "=" + consumer.state())
                .collect(Collectors.joining("", event.state().name(), ""));
    }

    SearchResult search(String text) {
        return inspection.search(text, Optional.empty());
    }

    private List<String> audit(UUID event) {
        return inspection.audit(Optional.of(event), 50, Optional.empty()).items().stream()
                .map(AuditEntry::action)
                .toList();
    }
}
