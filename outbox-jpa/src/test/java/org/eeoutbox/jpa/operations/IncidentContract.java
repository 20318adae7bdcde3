package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Discarding events in any state, and retrying many at once, with the production roles. */
abstract class IncidentContract extends MissedEventsContract {

    private static final EventCriteria ORDERS =
            EventCriteria.in(EventState.WAITING).channel("orders");
    private static final EventCriteria WRONG = ORDERS.type("order.wrong");
    private static final String LATER = "2999-01-01T00:00:00Z";

    private static Event wrong(String aggregate, int sequence) {
        return Event.of(aggregate, sequence).ofType("order.wrong");
    }

    private DiscardReport previewAndDiscard() throws SQLException {
        int audited = count("outbox_audit");
        DiscardReport preview = operations.discardUnpublished(WRONG, WHY.asDryRun(), step -> {});
        DiscardReport result = operations.discardUnpublished(WRONG, WHY, step -> {});
        assertThat(result.outcome()).isEqualTo(preview.outcome());
        assertThat(result.notes()).isEqualTo(preview.notes());
        assertThat(result.outcome().done()).isEqualTo(count("outbox_audit") - audited);
        return result;
    }

    /** Each aggregate is named after which of its four events are wrong. Its fifth is fired after the discard. */
    @ParameterizedTest
    @ValueSource(strings = {"pending", "retry", "quarantined"})
    void everyChoiceOfEventsLeavesNoGapButThoseThatThePreviewCounts(String first) throws SQLException {
        List<String> aggregates = IntStream.range(16, 32)
                .mapToObj(bits -> Integer.toBinaryString(bits).substring(1))
                .toList();
        for (String aggregate : aggregates) {
            for (int sequence = 1; sequence <= 4; sequence++) {
                Event event = aggregate.charAt(sequence - 1) == '1'
                        ? wrong(aggregate, sequence)
                        : Event.of(aggregate, sequence);
                if (first.equals("pending") || sequence == 4) {
                    tables.pending(event);
                } else if (sequence > 1) {
                    tables.blocked(event);
                } else {
                    tables.block(
                            first.equals("retry")
                                    ? tables.retry(event, LATER, 1)
                                    : tables.quarantined(event, "kind", "error"),
                            0,
                            true);
                }
            }
        }

        DiscardReport report = previewAndDiscard();

        assertThat(report.outcome()).isEqualTo(new BulkOutcome(32, 32, Map.of()));
        assertThat(report.notes())
                .anyMatch(note -> note.contains("earlier unpublished one: 7."))
                .anyMatch(note -> note.contains("not paused"));
        for (String aggregate : aggregates) {
            if (aggregate.endsWith("0") || aggregate.equals("1111")) {
                tables.pending(Event.of(aggregate, 5));
            }
        }
        operations.retry(ORDERS, WHY);
        operations.republish(EventCriteria.in(EventState.QUARANTINED), WHY, step -> {});
        drain();
        for (String aggregate : aggregates) {
            Long[] gone = IntStream.range(0, 4)
                    .filter(i -> aggregate.charAt(i) == '1')
                    .mapToObj(i -> i + 1L)
                    .toArray(Long[]::new);
            assertPublished(aggregate, aggregate.endsWith("0") || aggregate.equals("1111") ? 5 : 4, gone);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 1_030})
    void aLaterSkipAlsoLeavesNoGap(int last) throws SQLException {
        Event poison = queue("a", last);
        tables.execute("UPDATE outbox_waiting SET type = 'order.wrong' WHERE sequence = 2");

        previewAndDiscard();
        operations.skip(A, poison.id(), WHY);
        drain();

        assertPublished("a", last, 1L, 2L);
        assertThat(tables.rows("SELECT previous_sequence FROM outbox_published WHERE sequence = 3"))
                .containsExactly("0");
    }

    @Test
    void anEarlierSkipIsPassedOnAndItsEventBlocksNothing() throws SQLException {
        operations.skip(A, queue("a", 2).id(), WHY);
        tables.execute("UPDATE outbox_event SET type = 'order.wrong'");

        assertThat(previewAndDiscard().notes()).noneMatch(note -> note.contains("gap"));
        tables.pending(Event.of("a", 3));
        drain();

        assertPublished("a", 3, 1L, 2L);
        assertThat(count("outbox_quarantine")).isOne();
    }

    @Test
    void aLongQueueIsDiscardedInStepsThatSpareNewerEvents() throws SQLException {
        queue("a", 1_602);
        tables.execute("UPDATE outbox_waiting SET occurred_at = " + tables.time(LATER) + " WHERE sequence > 1600");
        List<Long> steps = new ArrayList<>();

        operations.discardUnpublished(ORDERS, WHY, step -> steps.add(step.done()));
        drain();

        assertThat(steps).containsExactly(500L, 1_000L, 1_500L, 1_600L);
        assertThat(published)
                .map(event -> event.previousSequence().orElseThrow())
                .containsExactly(0L, 1_601L);
    }

    /** The discard is interrupted after its first step, which has not read the ends of the queue. */
    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "true, 250", "false, 0", "false, 1", "false, 250"})
    @Tag("guard")
    void aStepInTheMiddleOfAQueueLeavesNoGap(boolean blocked, long kept) throws SQLException {
        if (blocked) {
            queue("a", 510);
        } else {
            try (Connection writer = owner().getConnection()) {
                tables.pending(
                        writer,
                        IntStream.rangeClosed(1, 510)
                                .mapToObj(sequence -> Event.of("a", sequence))
                                .toList());
            }
        }
        for (String table : UnpublishedEvents.TABLES) {
            tables.execute("UPDATE " + table + " SET type = 'order.wrong' WHERE sequence <> " + kept);
        }

        assertThatThrownBy(() -> operations.discardUnpublished(WRONG, WHY, step -> {
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);

        operations.republish(EventCriteria.in(EventState.QUARANTINED), WHY, step -> {});
        drain();
        assertPublished(
                "a",
                510,
                LongStream.rangeClosed(1, 501)
                        .filter(sequence -> sequence != kept)
                        .limit(500)
                        .boxed()
                        .toArray(Long[]::new));
    }

    @Test
    @Tag("guard")
    void anEventThatLeavesTheSelectionAfterItWasListedIsKept() throws SQLException {
        queue("a", 1_510);
        String repair = "UPDATE outbox_waiting SET type = 'order.repaired' WHERE sequence = 700";

        operations.discardUnpublished(
                ORDERS.type("order.placed"),
                WHY,
                step -> assertThatCode(() -> tables.execute(repair)).doesNotThrowAnyException());

        drain();
        assertThat(published).map(event -> event.sequence().orElseThrow()).containsExactly(700L);
        assertThat(published.get(0).previousSequence()).hasValue(0);
    }

    @Test
    void anEventThatIsAckedDuringAStepIsNotAuditedAsDiscarded() throws SQLException {
        Event acked = tables.pending(wrong("a", 1));
        Event discarded = tables.pending(wrong("a", 2));
        tables.pending(Event.of("a", 3));
        DataSource racing = BeforeStatement.once(
                as("outbox_operator"),
                "DELETE",
                () -> tables.update("DELETE FROM outbox_event WHERE id = ?", acked.id()));

        assertThat(operations(racing).discardUnpublished(WRONG, WHY, step -> {}).outcome())
                .isEqualTo(new BulkOutcome(2, 1, Map.of("published meanwhile", 1L)));

        assertThat(tables.rows("SELECT event_id FROM outbox_audit"))
                .containsExactly(discarded.id().toString());
        drain();
        assertThat(published)
                .map(event -> event.previousSequence().orElseThrow())
                .containsExactly(1L);
    }

    @Test
    void anAckAfterTheDiscardLosesNoOtherEvent() throws SQLException {
        tables.pending(wrong("a", 1));
        tables.pending(Event.of("a", 2));
        Claim inFlight = claim(1);
        inFlight.close();

        previewAndDiscard();
        assertThat(relay().settle(SHARD, Outcome.published(inFlight.events()))).isZero();
        drain();

        assertPublished("a", 2, 1L);
    }

    @Test
    void scheduledAndUnorderedEventsAreDiscardedButReplaysAreNot() throws SQLException {
        tables.pending(Event.unordered("a").ofType("order.wrong"));
        tables.retry(Event.unordered("scheduled").ofType("order.wrong").in(-1), LATER, 0);
        tables.retry(wrong("replay", 1), LATER, 0);
        tables.execute("UPDATE outbox_waiting SET reason = aggregateid");
        operations.pause("orders", WHY);

        DiscardReport report = previewAndDiscard();

        assertThat(report.notes()).containsExactly("By state: 1 pending, 1 scheduled.");
        assertThat(report.outcome().matched()).isEqualTo(3);
        assertThat(tables.rows("SELECT reason FROM outbox_waiting")).containsExactly("replay");
        assertThat(count("outbox_blocked") + count("outbox_event")).isZero();
    }

    @Test
    void eventsThatNoRelayPublishesAreKept() throws SQLException {
        tables.pending(wrong("a", 1).in(9));
        assertThat(previewAndDiscard().outcome().passedOver())
                .containsOnlyKeys("no relay has registered their channel");

        tables.pending(wrong("b", 1));
        tables.execute("UPDATE outbox_channel SET " + Publisher.SWITCH);
        assertThat(previewAndDiscard().outcome().passedOver().keySet())
                .singleElement()
                .asString()
                .contains("external reader");
        assertThat(count("outbox_event")).isEqualTo(2);
    }

    @Test
    void eventsParkedAfterThePreviewAreDiscardedIfItHasShownThemAndCountedOtherwise() throws SQLException {
        for (String channel : List.of("orders@billing", "foreign@billing")) {
            tables.execute("INSERT INTO outbox_channel (channel, shards) VALUES ('" + channel + "', 1)");
            tables.execute("INSERT INTO outbox_shard (channel, shard) VALUES ('" + channel + "', 0)");
        }
        park("orders", wrong("shown", 1), Map.of("ce.time", "2020-01-01T00:00:00Z"));
        park("orders", wrong("older", 1), Map.of("ce.time", "2019-12-31T23:59:59Z"));
        park("orders", wrong("newer", 1), Map.of("ce.time", "2020-01-02T00:00:00Z"));
        park("orders", wrong("timeless", 1), Map.of("ce.time", "noon"));
        park(
                "orders",
                wrong("request", 1),
                Map.of(
                        "ce.time",
                        "2020-01-01T00:00:00Z",
                        ReprocessRequest.HEADER,
                        UUID.randomUUID().toString()));
        park("orders", Event.of("sound", 1), Map.of("ce.time", "2020-01-01T00:00:00Z"));
        park("foreign", wrong("foreign", 1), Map.of("ce.time", "2020-01-01T00:00:00Z"));
        EventCriteria day = WRONG.between(Instant.parse("2020-01-01T00:00:00Z"), Instant.parse("2020-01-02T00:00:00Z"));

        assertThat(operations.discardUnpublished(day, WHY, step -> {}).notes())
                .singleElement()
                .asString()
                .contains("remain: 1.", "--include-parked");
        for (EventCriteria unseen : List.of(
                day.consumer("billing"),
                day.channel("orders@billing"),
                day.channel("foreign").includeParked())) {
            assertThat(operations.discardUnpublished(unseen, WHY, step -> {}).notes())
                    .singleElement()
                    .asString()
                    .contains("remain: 1.", "Preview again");
        }
        DiscardReport result = operations.discardUnpublished(day.includeParked(), WHY, step -> {});

        assertThat(result.outcome()).isEqualTo(new BulkOutcome(1, 1, Map.of()));
        assertThat(result.notes()).noneMatch(note -> note.contains("remain"));
        assertThat(tables.rows("SELECT aggregateid FROM outbox_event"))
                .containsExactlyInAnyOrder("older", "newer", "timeless", "request", "sound", "foreign");
    }

    private void park(String channel, Event event, Map<String, String> headers) throws SQLException {
        tables.pending(event.in(0));
        tables.execute("UPDATE outbox_event SET channel = '" + channel + "@billing', headers = '"
                + Headers.toColumn(headers) + "' WHERE channel = 'orders'");
    }

    @Test
    void unsuitableCriteriaAreRejected() {
        for (EventCriteria criteria :
                List.of(ORDERS.errorKind("Timeout"), ORDERS.scheduled(), EventCriteria.in(EventState.PUBLISHED))) {
            assertThatThrownBy(() -> operations.discardUnpublished(criteria, WHY, step -> {}))
                    .hasMessageContaining("cannot be discarded");
        }
        assertThatThrownBy(() -> operations.retry(EventCriteria.in(EventState.QUARANTINED), WHY))
                .hasMessageContaining("use retryFailed");
    }

    @Test
    void aRetrySparesRunningCallsAndSchedulesAndNamesAPause() throws SQLException {
        for (String reason : List.of("retry", "running", "delayed", "replay")) {
            tables.retry(Event.unordered(reason), LATER, 2);
        }
        tables.execute("UPDATE outbox_waiting SET reason = aggregateid");
        tables.execute("UPDATE outbox_waiting SET error_kind = 'running' WHERE reason IN ('running', 'replay')");
        operations.pause("orders", WHY);

        assertThat(operations.retry(ORDERS, WHY).explanation())
                .contains("now: 1.", "once the channel 'orders' is resumed")
                .doesNotContain("breaker", "Already");

        assertThat(tables.rows(
                        "SELECT reason, attempts FROM outbox_waiting WHERE available_at < " + tables.time(LATER)))
                .containsExactly("retry 2");
        assertThat(operations.retry(ORDERS, WHY).explanation()).contains("now: 0.", "meanwhile: 1.");
        assertThat(tables.rows("SELECT aggregateid FROM outbox_audit WHERE action = 'retry' AND done = TRUE"))
                .containsExactly("retry");
    }

    @Test
    void aRetryNamesAnOpenCircuitBreaker() throws SQLException {
        tables.retry(Event.unordered("a"), LATER, 1);
        tables.execute("UPDATE outbox_waiting SET error_kind = 'circuit-open'");

        assertThat(operations.retry(ORDERS, WHY).explanation()).contains("now: 1.", "open circuit breaker");
    }

    @Test
    void aRetrySparesAnEventThatWasReservedAfterItWasListed() throws SQLException {
        tables.retry(Event.unordered("a"), LATER, 1);
        DataSource racing = BeforeStatement.watching(
                as("outbox_operator"),
                "outbox_shard",
                statement -> tables.execute("UPDATE outbox_waiting SET reason = 'running', error_kind = 'running'"));

        assertThat(operations(racing).retry(ORDERS, WHY).done()).isFalse();
        assertThat(step(10)).isZero();
    }
}
