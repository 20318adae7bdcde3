package org.eeoutbox.tests.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.eeoutbox.tests.delivery.Incident.at;
import static org.eeoutbox.tests.delivery.Incident.summaries;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.ConsumerView.State;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.operations.SearchResult;
import org.eeoutbox.testing.junit.BrokerInput;
import org.eeoutbox.testing.junit.ConsumerFailedException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.Incident.Placed;
import org.eeoutbox.tests.delivery.Incident.Returned;
import org.eeoutbox.tests.delivery.Incident.Viewed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The view of an aggregate agrees with the effects of real consumers. */
@OutboxTest(beans = Incident.class, config = "outbox.consumer.returns.on-failure=retry")
@Tag("full")
class AggregateViewTest {

    private static final Intent WHY = Intent.because("OPS-17");
    private static final AggregateRef ORDER = AggregateRef.of("order", "42");

    @Inject
    TestOutbox outbox;

    @Inject
    Incident.Desk desk;

    @Inject
    Instance<Object> beans;

    private OutboxInspection inspection;
    private OutboxOperations operations;

    @BeforeEach
    void prepare() {
        Incident.reset();

        inspection = beans.select(OperationsDatabase.class).get().inspectAs("viewer");
        operations = outbox.operations();
    }

    @Test
    void anEventIsParkedQuarantinedRepairedAndProcessed() {
        Incident.FAILURES.put("billing:tea", new IllegalStateException("No price"));
        desk.fire(new Placed("42", "tea"));
        desk.fire(new Placed("42", "milk"));
        assertThat(events()).extracting(EventView::state).containsOnly(EventView.State.PENDING);

        relay(2);
        assertThat(summaries(events()))
                .containsExactly(
                        "PUBLISHED Mailer=UNKNOWN billing=WAITING shipping=PROCESSED",
                        "PUBLISHED Mailer=UNKNOWN billing=PARKED shipping=PROCESSED");

        relay(1);
        EventView tea = events().get(1);
        ConsumerView billing = at("billing", tea);
        UUID copy = billing.copy().orElseThrow().id();
        assertThat(billing.state()).isEqualTo(State.QUARANTINED);
        assertThat(billing.failure().orElseThrow().attempts()).isEqualTo(2);
        assertThat(billing.failure().orElseThrow().error()).contains("No price");
        assertThat(at("billing", events().get(0)).blockedBy()).contains(copy);
        assertThat(Effects.all()).noneMatch(effect -> effect.startsWith("billing"));
        assertThat(inspection.aggregate(ORDER, 50).toString()).doesNotContain("milk");

        operations.repair(copy, Repair.payload("{\"id\":\"42\",\"item\":\"coffee\"}".getBytes(UTF_8)), WHY);
        operations.republish(copy, WHY);
        relay(2);

        assertThat(Effects.all()).contains("billing:coffee", "billing:milk");
        assertThat(summaries(events()))
                .hasSize(2)
                .containsOnly("PUBLISHED Mailer=UNKNOWN billing=PROCESSED shipping=PROCESSED");
        assertThat(actions(at("billing", events().get(1)).actions())).containsExactly("republish", "repair");
        assertThat(at("shipping", events().get(1)).actions()).isEmpty();
        assertThat(audit(tea.id())).containsExactly("republish", "repair");
        assertThat(audit(events().get(0).id())).isEmpty();
        assertThat(search(copy.toString()).events()).containsExactly(events().get(1));
    }

    @Test
    void aSkippedOrDiscardedCopyIsNotProcessedAlthoughItsSuccessorIs() {
        Incident.reject("billing:tea", "shipping:tea");
        desk.fire(new Placed("42", "tea"));
        desk.fire(new Placed("42", "milk"));
        relay(2);
        EventView tea = events().get(1);
        EventInfo skipped = at("billing", tea).copy().orElseThrow();
        UUID discarded = at("shipping", tea).copy().orElseThrow().id();

        operations.skip(skipped.aggregate(), skipped.id(), WHY);
        operations.discard(discarded, WHY);
        relay(1);

        assertThat(Effects.all())
                .containsExactlyInAnyOrder("Mailer:tea", "Mailer:milk", "billing:milk", "shipping:milk");
        assertThat(summaries(events()))
                .containsExactly(
                        "PUBLISHED Mailer=UNKNOWN billing=PROCESSED shipping=PROCESSED",
                        "PUBLISHED Mailer=UNKNOWN billing=SKIPPED shipping=DISCARDED");
        assertThat(audit(tea.id())).containsExactly("discard", "skip");
        assertThat(search(discarded.toString()).events()).containsExactly(events().get(1));

        Incident.FAILURES.clear();
        EventCriteria published = EventCriteria.in(EventState.PUBLISHED).id(UUID.fromString(tea.id()));
        operations.replay(published.between(Instant.EPOCH, Instant.now().plusSeconds(60)), WHY, step -> {});
        assertThat(at("shipping", events().get(1)).state()).isEqualTo(State.WAITING);
        relay(1);

        assertThat(Effects.all()).contains("shipping:tea");
        assertThat(at("shipping", events().get(1)).state()).isEqualTo(State.PROCESSED);
        assertThat(events()).hasSize(2);
    }

    @Test
    void theDiscardedCopyOfAnUnorderedEventStaysWithItsEvent() {
        Incident.reject("billing:page");
        desk.fire(new Viewed("42", "page"));
        relay(2);
        assertThat(at("billing", events().get(0)).state()).isEqualTo(State.QUARANTINED);

        operations.discard(at("billing", events().get(0)).copy().orElseThrow().id(), WHY);

        assertThat(summaries(events())).containsExactly("PUBLISHED Mailer=UNKNOWN billing=DISCARDED shipping=UNKNOWN");
        assertThat(audit(events().get(0).id())).containsExactly("discard");
    }

    @Test
    void neitherADeliveredCopyNorAnExpiredKeyIsEvidence() {
        Incident.FAILURES.put("Mailer:tea", new IllegalStateException("No mail server"));
        desk.fire(new Placed("42", "tea"));
        relay(1);
        assertThat(at("Mailer", events().get(0)).state()).isEqualTo(State.PARKED);

        Incident.FAILURES.clear();
        relay(1);
        Effects.update("DELETE FROM outbox_inbox WHERE consumer = 'billing'");

        assertThat(summaries(events())).containsExactly("PUBLISHED Mailer=UNKNOWN billing=UNKNOWN shipping=PROCESSED");
    }

    @Test
    void aConsumerThatDoesNotTakeTheTypeHasNotProcessedIt() {
        desk.fire(new Viewed("42", "page"));
        desk.fire(new Returned("42", "tea"));
        desk.fire(new Placed("43", "jam"));
        relay(1);

        assertThat(summaries(events()))
                .containsExactlyInAnyOrder(
                        "PUBLISHED billing=PROCESSED stock=PROCESSED",
                        "PUBLISHED Mailer=UNKNOWN billing=PROCESSED shipping=UNKNOWN");
    }

    @Test
    void withoutParkingTheEventItselfIsQuarantinedAndBlocksItsSuccessor() {
        Incident.reject("billing:tea");
        for (String item : List.of("jam", "tea", "milk")) {
            desk.fire(new Returned("42", item));
        }
        relay(2);
        EventView tea = events().get(1);

        assertThat(summaries(events()))
                .containsExactly(
                        "WAITING billing=WAITING stock=WAITING",
                        "QUARANTINED billing=QUARANTINED stock=PROCESSED",
                        "PUBLISHED billing=PROCESSED stock=PROCESSED");
        assertThat(at("billing", tea).failure().orElseThrow().error()).contains("Rejected billing:tea");
        assertThat(at("stock", tea).failure()).isEmpty();
        Effects.update("UPDATE outbox_quarantine SET error = 'Reworded'");
        assertThat(at("billing", events().get(1)).failure()).isPresent();
        assertThat(events().get(0).blockedBy()).contains(UUID.fromString(tea.id()));

        operations.skip(tea.stored().orElseThrow().aggregate(), UUID.fromString(tea.id()), WHY);
        assertThat(summaries(events()).get(1)).isEqualTo("SKIPPED billing=SKIPPED stock=PROCESSED");
        operations.discard(UUID.fromString(tea.id()), WHY);
        relay(1);

        assertThat(summaries(events()).get(1)).isEqualTo("DISCARDED billing=DISCARDED stock=PROCESSED");
        assertThat(events().get(1).type()).contains("returned");
        assertThat(events().get(1).sequence()).hasValue(2);
        assertThat(search(tea.id()).events()).containsExactly(events().get(1));
        assertThat(Effects.all()).contains("stock:tea").doesNotContain("billing:tea");
    }

    @Test
    void aConsumingServiceShowsWhatItHasReceived() {
        Incident.reject("ledger:second");
        String first = UUID.randomUUID().toString();
        String second = UUID.randomUUID().toString();
        receive(first, "/pay", "42", 1, "first");

        assertThat(search("42").aggregates()).containsExactly(ORDER);
        assertThat(events()).isEmpty();
        assertThat(inspection.aggregate(ORDER, 50).progress())
                .singleElement()
                .matches(seen -> seen.consumer().equals("ledger") && seen.sequence() == 1);
        assertThat(summaries(search(first).events())).containsExactly("RECEIVED ledger=PROCESSED");

        receive(second, "/pay", "42", 2, "second");
        relay(1);
        assertThat(summaries(events())).containsExactly("RECEIVED ledger=QUARANTINED");
        assertThat(search(second).events()).isEqualTo(events());

        Incident.FAILURES.clear();
        operations.republish(at("ledger", events().get(0)).copy().orElseThrow().id(), WHY);
        relay(1);

        assertThat(Effects.all()).containsExactly("ledger:first", "ledger:second");
        assertThat(summaries(events())).containsExactly("RECEIVED ledger=PROCESSED");
        assertThat(search(second).events()).isEqualTo(events());
        assertThat(audit(second)).containsExactly("republish");
    }

    @Test
    void anotherProducersEventWithTheSameIdIsNoEvidence() {
        Incident.reject("ledger:theirs", "ledger:numbered");
        String id = UUID.randomUUID().toString();
        receive(id, "/pay", "42", 1, "ours");
        receive(id, "/bank", "42", 1, "theirs");
        receive("17", "/pay", "43", 1, "other");
        receive("17", "/bank", "43", 1, "numbered");
        relay(1);

        assertThat(Effects.all()).containsExactly("ledger:ours", "ledger:other");
        assertThat(summaries(events())).containsExactly("RECEIVED ledger=QUARANTINED");
        assertThat(summaries(search("17").events())).containsExactly("RECEIVED ledger=QUARANTINED");
        assertThat(summaries(search("/pay 17").events())).containsExactly("RECEIVED ledger=PROCESSED");
    }

    @Test
    void anOldEventThatNeedsAnOperatorStaysInViewAndKeepsItsHistory() {
        Incident.reject("billing:item0", "shipping:item1");
        IntStream.range(0, 60).forEach(i -> desk.fire(new Placed("42", "item" + i)));
        relay(2);
        List<EventView> all = inspection.aggregate(ORDER, 100).events();
        operations.discard(at("shipping", all.get(58)).copy().orElseThrow().id(), WHY);
        relay(1);

        AggregateView view = inspection.aggregate(ORDER, 2);

        assertThat(view.truncated()).isTrue();
        assertThat(view.events())
                .extracting(event -> event.sequence().orElseThrow())
                .containsExactly(60L, 59L, 1L);
        assertThat(summaries(view.events()))
                .containsExactly(
                        "PUBLISHED Mailer=UNKNOWN billing=WAITING shipping=PROCESSED",
                        "PUBLISHED Mailer=UNKNOWN billing=WAITING shipping=PROCESSED",
                        "PUBLISHED Mailer=UNKNOWN billing=QUARANTINED shipping=PROCESSED");
        assertThat(summaries(search(all.get(58).id()).events()))
                .containsExactly("PUBLISHED Mailer=UNKNOWN billing=WAITING shipping=DISCARDED");
        assertThat(inspection.aggregate(ORDER, 60).truncated()).isFalse();
    }

    private void receive(String id, String source, String order, int sequence, String item) {
        BrokerInput consumers = new BrokerInput(beans);
        Map<String, String> attributes = new HashMap<>(Map.of("id", id, "source", source, "type", "paid"));
        attributes.putAll(Map.of("aggregatetype", "order", "subject", order, "sequence", Integer.toString(sequence)));
        byte[] payload = ("{\"item\":\"" + item + "\"}").getBytes(UTF_8);
        consumers.fromBroker("payments", new Envelope(EventMetadata.of(attributes, Map.of()), payload));
    }

    private void relay(int times) {
        for (int i = 0; i < times; i++) {
            assertThat(Optional.ofNullable(catchThrowable(outbox::relay)).stream())
                    .allMatch(ConsumerFailedException.class::isInstance);
        }
    }

    private List<EventView> events() {
        return inspection.aggregate(ORDER, 50).events();
    }

    private SearchResult search(String text) {
        return inspection.search(text, Optional.empty());
    }

    private List<String> audit(String event) {
        return actions(inspection
                .audit(Optional.of(UUID.fromString(event)), 50, Optional.empty())
                .items());
    }

    private static List<String> actions(List<AuditEntry> entries) {
        return entries.stream().map(AuditEntry::action).toList();
    }
}
