package org.eeoutbox.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import jakarta.inject.Inject;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.tests.Entities;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestDatabase;
import org.eeoutbox.tests.TestWar;
import org.junit.jupiter.api.Test;

/**
 * What a transaction leaves in the table, with the relay off. The unit's pool has one connection, so every test here
 * also shows that capture needs no second one.
 */
abstract class CaptureContract extends FireContract {

    /** Both are 02:30 in the server's time zone. */
    private static final List<Instant> REPEATED_HOUR =
            List.of(Instant.parse("2026-10-25T00:30:00.123456Z"), Instant.parse("2026-10-25T01:30:00.123456Z"));

    @Inject
    Entities entities;

    @Inject
    UserTransaction transaction;

    static TestWar application() {
        return new TestWar()
                .outbox()
                .classes(CaptureContract.class, TestWar.class, Entities.class)
                .classes(Shops.CLASSES)
                .classes(CapturedRows.class, FireContract.class, Reviews.class)
                .unit(Server.current().singleConnection())
                .config("outbox.schema", "create")
                .config("outbox.relay", "off");
    }

    @Test
    void aCommittedTransactionLeavesItsEventBesideItsData() throws SQLException {
        shop.place("4711");

        assertThat(orders()).containsExactly("4711");
        Row row = onlyRow();
        assertThat(UUID.fromString(row.id()).version()).isEqualTo(7);
        assertThat(row.aggregateId()).isEqualTo("4711");
        assertThat(row.type()).isEqualTo("order.placed");
        assertThat(row.version()).isEqualTo(2);
        assertThat(row.sequence()).isEqualTo(1);
        assertThat(row.payload()).isEqualTo("{\"note\":\"é 漢 🎉 s3cret-marker\",\"orderId\":\"4711\",\"total\":12.50}");
    }

    @Test
    void jpqlReadsACommittedEvent() throws SQLException {
        shop.place("4711");
        Row row = onlyRow();
        EventRow entity = entities.manager()
                .createQuery("SELECT e FROM OutboxEventRow e WHERE e.id = :id", EventRow.class)
                .setParameter("id", UUID.fromString(row.id()))
                .getSingleResult();
        assertThat(entity.getPayload()).asString(StandardCharsets.UTF_8).isEqualTo(row.payload());
    }

    @Test
    void theConfiguredWayWritesTheRow() throws SQLException {
        assumeTrue(TestDatabase.isPostgreSql(), "needs current_query()");
        assertThat(insertOf(() -> shop.place("1"))).matches(expectedInsert());
    }

    /** A pattern that tells the provider's statement from the outbox's own. */
    abstract String expectedInsert();

    @Test
    void aFailedTransactionLeavesNothing() throws SQLException {
        assertThatThrownBy(() -> shop.placeThenFail("1")).hasMessageContaining("changed my mind");
        assertNothing();
    }

    @Test
    void aTransactionMarkedForRollbackAfterFiringLeavesNothing() throws SQLException {
        try {
            shop.placeThenGiveUp("1");
        } catch (RuntimeException e) {
            // Servers differ in whether the caller of a rolled-back method hears of it.
        }
        assertNothing();
    }

    @Test
    void anEventFiredInATransactionMarkedForRollbackIsRefused() throws SQLException {
        assertThatThrownBy(() -> shop.giveUpThenFire("1"))
                .isInstanceOf(OutboxTransactionRequiredException.class)
                .hasMessageContaining("order.placed")
                .hasMessageContaining("rollback");
        assertNothing();
    }

    @Test
    void anExceptionInALaterObserverLeavesNothing() throws SQLException {
        assertThatThrownBy(() -> shop.fireAll(List.of(new OrderPlaced("1", BigDecimal.ONE, "break a later observer"))))
                .hasMessageContaining("a later observer fails");
        assertNothing();
    }

    @Test
    void anEventFiredOutsideATransactionIsRefused() throws SQLException {
        assertThatThrownBy(() -> shop.fireWithoutTransaction(new OrderPlaced("1", BigDecimal.ONE, "none")))
                .isInstanceOf(OutboxTransactionRequiredException.class)
                .hasMessageContaining("order.placed")
                .hasMessageContaining("@Transactional");
        assertNothing();
    }

    @Test
    void anAsynchronousEventIsRefused() throws SQLException {
        assertThatThrownBy(() -> shop.fireAsync("1").toCompletableFuture().get())
                .isInstanceOf(ExecutionException.class)
                .hasRootCauseInstanceOf(OutboxTransactionRequiredException.class)
                .hasStackTraceContaining("fireAsync");
        assertNothing();
    }

    @Test
    void eventsOfOneAggregateKeepTheirOrder() throws SQLException {
        List<OrderPlaced> events = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            events.add(new OrderPlaced("order-" + i % 20, BigDecimal.valueOf(i), "n" + i));
        }
        shop.fireAll(events);

        List<Row> rows = rows();
        assertThat(rows)
                .extracting(Row::payload)
                .containsExactlyElementsOf(events.stream()
                        .map(event -> "{\"note\":\"" + event.note() + "\",\"orderId\":\"" + event.orderId()
                                + "\",\"total\":" + event.total() + "}")
                        .toList());
        for (int order = 0; order < 20; order++) {
            String id = "order-" + order;
            assertThat(rows.stream().filter(row -> row.aggregateId().equals(id)).map(Row::sequence))
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, 15).boxed().toList());
        }
    }

    @Test
    void equalEventsAreStoredOneByOne() throws SQLException {
        shop.fireAll(Collections.nCopies(10, new OrderPlaced("1", BigDecimal.TEN, "same")));
        assertThat(rows()).hasSize(10).extracting(Row::id).doesNotHaveDuplicates();
    }

    @Test
    void anEventIsStoredAsItWasWhenItWasFired() throws SQLException {
        UUID id = UUID.randomUUID();
        shop.fireThenChange(new OrderViewed(id, "me"));
        Row row = onlyRow();
        assertThat(row.payload()).isEqualTo("{\"by\":\"me\",\"orderId\":\"" + id + "\"}");
        assertThat(row.aggregateId()).isEqualTo(id.toString());
        assertThat(row.sequence()).isNull();
    }

    @Test
    void anInnerTransactionKeepsItsEventsWhenTheOuterOneFails() throws SQLException {
        assertThatThrownBy(() -> shop.innerCommitsOuterFails("inner", "outer")).hasMessageContaining("outer one");
        assertThat(onlyRow().aggregateId()).isEqualTo("inner");
    }

    @Test
    void anEventFiredFromACallbackOfTheCommitsOwnFlushIsStoredOnce() throws SQLException {
        shop.placeWithNote("1", PurchaseOrder.FIRE);
        assertThat(onlyRow().payload()).contains("post-persist");

        shop.changeNote("1", PurchaseOrder.FIRE + " again");
        assertThat(rows()).extracting(Row::sequence).containsExactly(1L, 2L);
        assertThat(rows().get(1).payload()).contains("pre-update");
    }

    @Test
    void anEventFiredFromABeforeCompletionObserverIsStoredOnce() throws SQLException {
        shop.nudge("1");
        assertThat(onlyRow().payload()).contains("before completion");
    }

    /** CDI swallows what comes out of the observer, so the caller would hear nothing. */
    @Test
    void anEventThatIsRefusedInABeforeCompletionObserverRollsBack() throws SQLException {
        assertThatThrownBy(() -> shop.nudge(null)).hasStackTraceContaining("Rollback");
        assertNothing();
    }

    @Test
    void aUserTransactionWorksLikeAnyOther() throws Exception {
        transaction.begin();
        shop.fireWithoutTransaction(new OrderPlaced("1", BigDecimal.ONE, "user transaction"));
        transaction.commit();
        assertThat(rows()).hasSize(1);

        transaction.begin();
        shop.fireWithoutTransaction(new OrderPlaced("2", BigDecimal.ONE, "user transaction"));
        transaction.rollback();
        assertThat(rows()).hasSize(1);
    }

    @Test
    void writersOfOneAggregateLeaveAGaplessSequenceInOrderOfPosition() throws Exception {
        ExecutorService writers = Executors.newFixedThreadPool(8);
        List<Future<?>> done = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            done.add(writers.submit(() -> shop.fireAll(
                    List.of(new OrderPlaced("1", BigDecimal.ONE, "w"), new OrderPlaced("2", BigDecimal.ONE, "w")))));
        }
        for (Future<?> writer : done) {
            writer.get();
        }
        writers.shutdown();
        for (String id : List.of("1", "2")) {
            assertThat(rows().stream()
                            .filter(row -> row.aggregateId().equals(id))
                            .map(Row::sequence))
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, 200).boxed().toList());
        }
    }

    @Test
    void aMessageWithoutAClassIsStoredAsItIs() throws Exception {
        byte[] bytes = {0, 1, (byte) 0xff, (byte) 0xfe};
        transaction.begin();
        UUID id = outbox.append(OutboxMessage.about("parcel", "p1")
                .type("parcel.sent")
                .channel("orders")
                .contentType("application/octet-stream")
                .payload(bytes)
                .header("traceparent", "00-é-1")
                .build());
        outbox.append(OutboxMessage.about("parcel", "p2")
                .type("parcel.sent")
                .channel("orders")
                .unordered()
                .build());
        transaction.commit();

        assertThat(rows()).extracting(Row::id).contains(id.toString());
        assertThat(value("SELECT payload FROM outbox_event WHERE aggregateid = 'p1'"))
                .isEqualTo(bytes);
        assertThat(value("SELECT headers FROM outbox_event WHERE aggregateid = 'p1'"))
                .isEqualTo("{\"traceparent\":\"00-é-1\"}");
        assertThat(value("SELECT payload FROM outbox_event WHERE aggregateid = 'p2'"))
                .isNull();
    }

    /** The pool has one connection. */
    @Test
    void aCancellationCommitsAndRollsBackWithItsTransaction() throws Exception {
        OutboxMessage scheduled = clockStruck()
                .unordered()
                .availableAt(Instant.parse("2999-01-01T00:00:00Z"))
                .cancellable()
                .build();
        transaction.begin();
        outbox.append(scheduled);
        transaction.commit();

        transaction.begin();
        assertThat(schedule.cancel(scheduled).inTime()).isTrue();
        transaction.rollback();
        assertThat(value("SELECT COUNT(*) FROM outbox_waiting")).isEqualTo(1L);

        transaction.begin();
        outbox.append(scheduled);
        assertThat(schedule.cancel(scheduled).count()).isEqualTo(2);
        shop.place("4711");
        transaction.commit();
        assertThat(value("SELECT COUNT(*) FROM outbox_waiting")).isEqualTo(0L);
        assertThat(onlyRow().type()).isEqualTo("order.placed");
    }

    /** Capture writes two times, and the caller chooses only the one at which an event becomes available. */
    @Test
    void theTwoEqualHoursAtTheEndOfDaylightSavingAreStoredApart() throws Exception {
        assertThat(REPEATED_HOUR)
                .map(instant -> LocalDateTime.ofInstant(instant, ZoneId.systemDefault()))
                .containsOnly(LocalDateTime.parse("2026-10-25T02:30:00.123456"));
        String before = TestDatabase.literal(Instant.now().truncatedTo(ChronoUnit.MICROS));
        transaction.begin();
        for (Instant instant : REPEATED_HOUR) {
            outbox.append(clockStruck().unordered().availableAt(instant).build());
        }
        outbox.append(clockStruck().build());
        transaction.commit();
        String firedNow = "occurred_at BETWEEN " + before + " AND " + TestDatabase.literal(Instant.now());
        for (Instant instant : REPEATED_HOUR) {
            assertThat(value("SELECT COUNT(*) FROM outbox_waiting WHERE " + firedNow + " AND available_at = "
                            + TestDatabase.literal(instant)))
                    .isEqualTo(1L);
        }
        assertThat(value("SELECT COUNT(*) FROM outbox_event WHERE " + firedNow)).isEqualTo(1L);
        TestDatabase.empty(dataSource, "outbox_waiting");
    }

    @Test
    void aPersistedEventRowKeepsThoseHoursApartToo() throws Exception {
        OutboxMessage message = clockStruck().build();
        transaction.begin();
        for (Instant instant : REPEATED_HOUR) {
            shop.persist(new EventRow(UUID.randomUUID(), message, null, 0, null, instant));
        }
        transaction.commit();
        for (Instant instant : REPEATED_HOUR) {
            assertThat(value("SELECT COUNT(*) FROM outbox_event WHERE occurred_at = " + TestDatabase.literal(instant)))
                    .isEqualTo(1L);
        }
    }

    @Test
    void whatCannotBePublishedIsRefusedWhereItIsFired() throws Exception {
        refused(new Unserialisable(), OutboxPayloadException.class, "order.broken");
        refused(new OrderPlaced(null, BigDecimal.ONE, "no id"), OutboxMessageException.class, "order.placed");
        refused(new OrderPlaced(" ", BigDecimal.ONE, "blank id"), OutboxMessageException.class, "aggregate id");
        refused(new OrderPlaced("x".repeat(256), BigDecimal.ONE, "long id"), OutboxMessageException.class, "256");
        refused(
                new OrderPlaced("1", BigDecimal.ONE, "x".repeat(1_000_001)),
                OutboxPayloadException.class,
                "outbox.payload.max-bytes");
        refused(new OrderPlaced("1", BigDecimal.ONE, "half: \ud83c"), OutboxPayloadException.class, "surrogate");
        transaction.begin();
        assertThatThrownBy(() -> outbox.append(OutboxMessage.about("a", "1")
                        .type("t")
                        .channel("nowhere")
                        .build()))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContaining("'nowhere'")
                .hasMessageContaining("outbox.channels");
        transaction.rollback();
        assertNothing();
    }

    @Test
    void headersThatWouldExceedADefaultBrokersLimitAreRefused() throws Exception {
        OutboxMessage message = OutboxMessage.about("a", "1")
                .type("t")
                .channel("orders")
                .payload(new byte[1_000_000])
                .header("note", "x".repeat(50_000))
                .build();
        transaction.begin();
        assertThatThrownBy(() -> outbox.append(message))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContaining("headers");
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
        assertNothing();
    }

    private static OutboxMessage.Builder clockStruck() {
        return OutboxMessage.about("clock", "c").type("clock.struck").channel("orders");
    }

    private void refused(Object event, Class<?> kind, String says) throws Exception {
        transaction.begin();
        assertThatThrownBy(() -> shop.fireWithoutTransaction(event))
                .isInstanceOf(kind)
                .hasMessageContaining(says);
        transaction.rollback();
    }
}
