package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.ConsumerInfo;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.QuarantineCause;
import org.eeoutbox.operations.Timeline;
import org.junit.jupiter.api.Test;

/** What viewers see, on every database and within the operator's database role. */
abstract class InspectionContract extends PendingContract {

    private static final Instant NOON = Instant.parse("2020-11-30T12:00:00Z");
    private static final AggregateKey ORDER = aggregate("a");

    private OutboxInspection inspection() {
        return inspection(ofOperators());
    }

    private static OutboxInspection inspection(DataSource source) {
        return new OperationsDatabase(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT))
                .inspectAs("vera");
    }

    private ChannelStatus orders() {
        return inspection().overview().channels().get(1);
    }

    @Test
    void aWaitAtAConsumersRequestMakesItsChannelLag() throws SQLException {
        Event event = tables.retry(Event.of("a", 1), LATER, 0);
        tables.update("UPDATE outbox_waiting SET occurred_at = ?", NOON);
        assertThat(orders().lag()).isZero();

        tables.execute("UPDATE outbox_waiting SET error_kind = 'retry-after'");

        ChannelStatus orders = orders();
        assertThat(orders.state()).isEqualTo(State.LAGGING);
        assertThat(orders.reason()).contains("at a consumer's request");
        assertThat(orders.oldest().map(EventInfo::id)).contains(event.id());
        assertThat(orders.oldest().flatMap(EventInfo::waiting).map(EventInfo.Waiting::reason))
                .contains("retry-after");
    }

    @Test
    void aConsumerLagsWithItsChannelWhichNamesTheSlowCall() throws SQLException {
        tables.execute("INSERT INTO outbox_channel (channel, shards) VALUES ('orders@shipping', 8)");
        tables.retry(Event.of("a", 1), LATER, 0);
        tables.update(
                "UPDATE outbox_waiting SET occurred_at = ?, reason = 'running', error_kind = 'running', error = ?",
                NOON,
                "Billing.on has been running for 9 s.");

        ChannelStatus shipping = inspection().overview().channels().get(2);

        assertThat(shipping.state()).isEqualTo(State.LAGGING);
        assertThat(shipping.reason()).matches("Its channel 'orders' is .* behind; see that row.");
        assertThat(orders().state()).isEqualTo(State.DEGRADED);
        assertThat(orders().reason()).startsWith("Calls are slow or hang: Billing.on has been running for 9 s, and");
    }

    @Test
    void pendingEventsCountAsWaitingBehindABlock() throws SQLException {
        Event poison = tables.quarantined(Event.of("a", 1), "x", "x");
        tables.block(poison, 0, true);
        tables.blocked(Event.of("a", 2));
        for (Event event : List.of(Event.of("a", 3), Event.of("a", 4), Event.unordered("a"), Event.of("b", 1))) {
            tables.pending(event);
        }

        assertThat(operations.show(poison.id()).flatMap(EventDetails::block).map(EventDetails.Block::waiting))
                .contains(3L);
    }

    @Test
    void overviewExplainsEachState() throws SQLException {
        tables.pending(Event.of("b", 1).in(0));
        Event old = tables.pending(Event.of("c", 1).in(5));
        tables.update("UPDATE outbox_event SET occurred_at = ?", Instant.parse(LATER));
        tables.block(Event.of("skipped", 1), 0, false);
        assertThat(orders()).returns(State.OK, ChannelStatus::state).returns(Duration.ZERO, ChannelStatus::lag);

        tables.block(tables.quarantined(Event.of("a", 1), "x", "x"), 0, true);
        assertThat(orders())
                .returns(State.DEGRADED, ChannelStatus::state)
                .returns(
                        "1 event is quarantined. Fix the cause and retry it, or repair or discard it.",
                        ChannelStatus::reason);

        tables.retry(Event.unordered("d"), NOON.toString(), 1);
        assertThat(orders().reason()).contains("behind. Check that a relay runs");

        tables.update("UPDATE outbox_event SET occurred_at = ? WHERE id = ?", NOON, old.id());
        ChannelStatus lagging = orders();
        assertThat(lagging.state()).isEqualTo(State.LAGGING);
        assertThat(lagging.oldest().map(EventInfo::id)).contains(old.id());
        assertThat(lagging.pending()).hasToString("2");
        assertThat(lagging.waiting()).hasToString("1");

        tables.execute("UPDATE outbox_channel SET " + Publisher.SWITCH);
        assertThat(orders().state()).isEqualTo(State.EXTERNAL);

        operations.pause("orders", Intent.because("broker upgrade"));
        operations.pause("orders", Intent.because("too late"));
        assertThat(orders().reason()).startsWith("Paused at").endsWith("by alice: broker upgrade");

        tables.execute("DELETE FROM outbox_channel WHERE channel = 'orders'");
        assertThat(inspection().overview().channels())
                .extracting(ChannelStatus::state)
                .containsExactly(State.EXTERNAL, State.UNSERVED);
    }

    @Test
    void quarantineIsGroupedByCause() throws SQLException {
        tables.quarantined(Event.of("a", 1), "Invalid", "x".repeat(2_000), NOON);
        tables.quarantined(Event.of("b", 1), "TooLarge", "big", NOON);
        tables.quarantined(Event.of("c", 1), "TooLarge", "big", NOON.plusSeconds(1));

        List<QuarantineCause> causes = inspection().quarantineCauses();

        assertThat(causes)
                .containsExactly(
                        new QuarantineCause("orders", "order.placed", "TooLarge", 2, NOON, NOON.plusSeconds(1), "big"),
                        new QuarantineCause("orders", "order.placed", "Invalid", 1, NOON, NOON, "x".repeat(500)));
        assertThat(operations
                        .find(causes.get(0).criteria(), 9, Optional.empty())
                        .events())
                .hasSize(2);
    }

    @Test
    void timelineShowsWhatBlocksWhat() throws SQLException {
        tables.published(Event.of("a", 1), NOON.toString());
        tables.published(Event.of("A", 1), NOON.toString());
        Event poison = tables.quarantined(Event.of("a", 2), "x", "x");
        tables.block(poison, 1, true);
        tables.blocked(Event.of("a", 3));
        tables.pending(Event.of("a", 4));
        tables.pending(Event.unordered("a"));

        Timeline timeline = inspection().timeline(ORDER, 5, Optional.empty());

        assertThat(timeline.events().next()).isEmpty();
        assertThat(timeline.events().items())
                .map(event -> event.sequence().orElse(0))
                .containsExactly(0L, 4L, 3L, 2L, 1L);
        assertThat(timeline.events().items())
                .map(event -> timeline.blockedBy(event).orElse(null))
                .containsExactly(null, poison.id(), poison.id(), null, null);
        assertThat(inspection().timeline(ORDER, 1, Optional.empty()).blocker().map(EventInfo::id))
                .contains(poison.id());
    }

    @Test
    void timelinePagesThroughRowsThatShareAPosition() throws SQLException {
        Event replayed = tables.published(Event.of("a", 1), NOON.toString());
        tables.published(replayed, NOON.plusSeconds(1).toString());
        tables.retry(replayed, LATER, 1);
        tables.published(Event.unordered("a"), NOON.toString());
        tables.execute("UPDATE outbox_published SET position = 3");
        tables.published(Event.of("a", 2), NOON.toString());
        OutboxInspection inspection = inspection();

        assertThat(allPages(from -> inspection.timeline(ORDER, 1, from).events()))
                .hasSize(5)
                .isEqualTo(
                        inspection.timeline(ORDER, 9, Optional.empty()).events().items());
    }

    @Test
    void revealIsAuditedAndTheAuditLogIsPaged() throws SQLException {
        Event event = tables.published(Event.of("a", 1), NOON.toString());
        OutboxInspection inspection = inspection();
        operations.pause("orders", WHY);
        operations.resume("orders", WHY);
        tables.update("UPDATE outbox_audit SET at = ?", NOON);

        assertThat(inspection.reveal(event.id(), "ticket 4").orElseThrow().payload())
                .contains(new byte[] {'a', ' ', '1'});
        assertThat(inspection.reveal(UUID.randomUUID(), "typo")).isEmpty();

        assertThat(allPages(from -> inspection.audit(Optional.empty(), 1, from)))
                .map(AuditEntry::action)
                .startsWith("reveal")
                .containsExactlyInAnyOrder("reveal", "pause", "resume");
        assertThat(inspection
                        .audit(Optional.of(event.id()), 9, Optional.empty())
                        .items())
                .singleElement()
                .returns("vera", AuditEntry::actor)
                .returns("ticket 4", AuditEntry::reason)
                .returns(Optional.of(ORDER), AuditEntry::aggregate)
                .returns(Optional.of(event.id()), AuditEntry::eventId);
    }

    @Test
    void consumersAreCountedUpToTheCap() throws SQLException {
        String insert = "INSERT INTO outbox_inbox (consumer, event_id, processed_at) ";
        tables.execute("DELETE FROM outbox_inbox");
        String rows = IntStream.range(0, 101)
                .mapToObj(i -> "('small', '" + i + "', ?)")
                .collect(Collectors.joining(","));
        tables.update(insert + "VALUES " + rows, Collections.nCopies(101, NOON).toArray());
        tables.execute(
                insert
                        + "SELECT 'large', CONCAT(a.event_id, '-', b.event_id), a.processed_at FROM outbox_inbox a, outbox_inbox b");
        tables.update(insert + "VALUES ('large', 'z', ?)", NOON.plusSeconds(1));

        assertThat(inspection(dataSource()).consumers())
                .containsExactly(
                        new ConsumerInfo("large", new Count(10_000, true), Optional.of(NOON.plusSeconds(1))),
                        new ConsumerInfo("small", new Count(101, false), Optional.of(NOON)));
        tables.execute("DELETE FROM outbox_inbox");
    }

    @Test
    void inspectionRejectsBadInput() {
        OutboxInspection inspection = inspection();
        for (String cursor : List.of("", "7", "7/x/y/z", "+999999999-01-01T00:00:00Z/" + UUID.randomUUID())) {
            assertThatThrownBy(() -> inspection.timeline(ORDER, 1, Optional.of(cursor)))
                    .hasMessageContaining("not a cursor");
            assertThatThrownBy(() -> inspection.audit(Optional.empty(), 1, Optional.of(cursor)))
                    .hasMessageContaining("not a cursor");
        }
        assertThatThrownBy(() -> inspection.timeline(ORDER, 1_001, Optional.empty()))
                .hasMessageContaining("from 1 to 1000");
        assertThatThrownBy(() -> inspection.timeline(aggregate("\0"), 1, Optional.empty()))
                .isInstanceOf(OutboxOperationException.class);
        assertThatThrownBy(() -> inspection.reveal(UUID.randomUUID(), " ")).hasMessageContaining("blank");
    }

    @Test
    void eventsWithRandomIdsAreListedByTimeAndThoseOfAnAggregateInSequence() throws SQLException {
        List<UUID> waiting = new ArrayList<>();
        List<UUID> quarantined = new ArrayList<>();
        for (int i = 1; i <= 12; i++) {
            // The later sequences have the earlier times, and each time occurs three times.
            Instant time = NOON.minusMillis((i - 1) / 3);
            waiting.add(tables.blocked(Event.of("a", i)).id());
            tables.update("UPDATE outbox_waiting SET occurred_at = ? WHERE sequence = ?", time, i);
            quarantined.add(
                    tables.quarantined(Event.of("b", i), "Kind", "error", time).id());
        }
        List<Integer> byTime = List.of(9, 10, 11, 6, 7, 8, 3, 4, 5, 0, 1, 2);

        assertThat(listed(EventCriteria.in(EventState.WAITING)))
                .map(waiting::indexOf)
                .isEqualTo(byTime);
        assertThat(listed(EventCriteria.in(EventState.QUARANTINED)))
                .map(quarantined::indexOf)
                .isEqualTo(byTime);
        assertThat(listed(EventCriteria.in(EventState.WAITING).aggregateId("a")))
                .isEqualTo(waiting);
        assertThat(listed(EventCriteria.in(EventState.QUARANTINED).aggregateId("b")))
                .isEqualTo(quarantined);
    }

    private List<UUID> listed(EventCriteria criteria) {
        return allPages(from -> inspection().events(criteria, 2, from)).stream()
                .map(event -> event.stored().id())
                .toList();
    }

    private static <T> List<T> allPages(Function<Optional<String>, Page<T>> read) {
        List<T> items = new ArrayList<>();
        Optional<String> from = Optional.empty();
        do {
            Page<T> page = read.apply(from);
            assertThat(items).doesNotContainAnyElementsOf(page.items());
            items.addAll(page.items());
            from = page.next();
        } while (from.isPresent());
        return items;
    }
}
