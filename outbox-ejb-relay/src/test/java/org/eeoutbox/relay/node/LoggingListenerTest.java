package org.eeoutbox.relay.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.relay.EventNames;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.relay.engine.SettledFailure;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoggingListenerTest {

    private static final Logger LOGGER = Logger.getLogger("org.eeoutbox.relay");
    private static final OutboxEvent EVENT = new OutboxEvent(
            UUID.fromString("01938a3e-7c00-7000-8000-000000000001"),
            OutboxMessage.about("order", "42")
                    .type("order.placed")
                    .channel("orders")
                    .json("{\"secret\":1}")
                    .build(),
            OptionalLong.of(1),
            OptionalLong.of(0),
            Instant.EPOCH,
            0,
            1);

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
    private final LoggingListener listener = new LoggingListener(now::get, EventNames.DEFAULT);
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord logged) {
            lines.add(logged.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        LOGGER.setUseParentHandlers(false);
        LOGGER.addHandler(handler);
    }

    @AfterEach
    void leave() {
        LOGGER.removeHandler(handler);
        LOGGER.setUseParentHandlers(true);
    }

    @Test
    void linesAboutAListedStoreNameIt() {
        LoggingListener named = new LoggingListener(now::get, EventNames.DEFAULT, "100%s");

        named.storeFailed(new IllegalStateException("refused"));
        named.storeRecovered();
        named.failureSettled(nacked(Optional.empty()));

        assertThat(lines).hasSize(3).allMatch(line -> line.matches("OUTBOX-2\\d\\d Store '100%s': .*"));
        assertThat(lines.get(2)).contains("Event " + EVENT.id() + " (order.placed, sequence 1) of channel 'orders'");
    }

    @Test
    void anOutageOfThousandsOfEventsIsAFewLines() {
        for (int i = 0; i < 10_000; i++) {
            listener.failed(EVENT, new TimeoutException("no answer"));
            listener.paused("orders", Duration.ofSeconds(1), new TimeoutException("no answer"));
            listener.storeFailed(new IllegalStateException("away"));
            listener.holdEnded(new ShardId("orders", 3), 500);
        }
        listener.resumed("orders");
        listener.resumed("orders");
        listener.storeRecovered();

        assertThat(lines)
                .containsExactly(
                        "OUTBOX-210 Channel 'orders' failed to send event 01938a3e-7c00-7000-8000-000000000001 (order.placed, sequence 1):"
                                + " java.util.concurrent.TimeoutException: no answer",
                        "OUTBOX-211 Channel 'orders' is unavailable; events stay in the outbox until it recovers:"
                                + " java.util.concurrent.TimeoutException: no answer",
                        "OUTBOX-220 The relay cannot use the outbox tables and keeps trying:"
                                + " java.lang.IllegalStateException: away",
                        "OUTBOX-213 Channel 'orders' has not acked 500 events of shard 3"
                                + " in time; the affected aggregates wait. Check that the broker is running,"
                                + " is not overloaded, and has the configured address. On a local channel, look for a slow consumer.",
                        "OUTBOX-212 Channel 'orders' is available again.",
                        "OUTBOX-221 The relay can use the outbox tables again.");
    }

    @Test
    void whatAPoolHasWrappedIsToldInTheDatabasesWords() {
        listener.storeFailed(new UndeclaredThrowableException(
                new InvocationTargetException(new SQLException("terminating connection"))));
        assertThat(lines).singleElement().asString().endsWith("java.sql.SQLException: terminating connection");
    }

    @Test
    void aFailureThatLastsIsToldOncePerMinuteWithTheirNumber() {
        listener.failed(EVENT, new TimeoutException());
        listener.failed(EVENT, new TimeoutException());
        listener.failed(EVENT, new TimeoutException());
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        listener.failed(EVENT, new TimeoutException());

        assertThat(lines).hasSize(2);
        assertThat(lines.get(1)).endsWith("(and 2 more since the last such message)");
    }

    @Test
    void aChannelThatTakesSomeEventsOnlyDoesNotFillTheLog() {
        for (int i = 0; i < 100; i++) {
            listener.paused("orders", Duration.ofSeconds(1), new IllegalStateException("refused"));
            listener.resumed("orders");
        }
        assertThat(lines).hasSize(2);
    }

    @Test
    void neitherDoesADatabaseThatLosesItsSessionsAgainAndAgain() {
        for (int i = 0; i < 100; i++) {
            listener.storeFailed(new IllegalStateException("terminating connection"));
            listener.storeRecovered();
        }
        assertThat(lines).hasSize(2);
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        listener.storeFailed(new IllegalStateException("terminating connection"));
        assertThat(lines).hasSize(3).last().asString().endsWith("(and 99 more since the last such message)");
    }

    @Test
    void theEndOfAShortTroubleIsNotTheLastWordWhileAnotherLasts() {
        listener.storeFailed(new IllegalStateException("away"));
        listener.storeRecovered();
        listener.storeFailed(new IllegalStateException("away again"));
        assertThat(lines).hasSize(2);
        now.addAndGet(Duration.ofSeconds(6).toNanos());
        listener.storeFailed(new IllegalStateException("still away"));
        listener.storeFailed(new IllegalStateException("still away"));
        assertThat(lines).hasSize(3).last().asString().endsWith("still away");
        listener.storeRecovered();
        assertThat(lines).hasSize(4);
    }

    @Test
    void whatHasToBeSetUpAnewIsToldAlsoWhereTheDatabaseWasAwayBefore() {
        listener.storeFailed(new IllegalStateException("away"));
        listener.storeFailed(new OutboxConfigurationException("no tables"));
        listener.storeFailed(new OutboxConfigurationException("no tables"));
        assertThat(lines).hasSize(2).last().asString().endsWith("no tables");
        listener.storeRecovered();
        assertThat(lines).hasSize(3);
    }

    @Test
    void anOutageIsLoggedOncePerCauseWithItsRootCause() {
        for (int i = 0; i < 100; i++) {
            listener.paused("orders", Duration.ofSeconds(1), new TimeoutException("no answer"));
            listener.paused(
                    "orders",
                    Duration.ofSeconds(1),
                    new IllegalStateException("handshake failed", new SecurityException("untrusted")));
        }
        assertThat(lines)
                .hasSize(2)
                .last()
                .asString()
                .endsWith("handshake failed; root cause: java.lang.SecurityException: untrusted");
    }

    @Test
    void aFullDiskIsLoggedAlsoAfterALostConnection() {
        for (int i = 0; i < 100; i++) {
            listener.storeFailed(new SQLException("I/O error", "08006"));
            listener.storeFailed(new SQLException("No space left on device", "53100"));
        }
        assertThat(lines).hasSize(2).last().asString().endsWith("No space left on device");
    }

    @Test
    void neverLogsAPayload() {
        listener.failed(EVENT, new IllegalStateException("refused"));
        listener.ackedTooLate(EVENT);
        assertThat(lines).hasSize(2).noneMatch(line -> line.contains("secret"));
    }

    @Test
    void tellsPossibleDuplicatesAndWhatAStopLeavesBehind() {
        listener.settledElsewhere(new ShardId("orders", 1), 2);
        listener.stoppedUnanswered("orders", 4);
        listener.workerFailed("orders", new IllegalStateException("bug"));
        assertThat(lines)
                .containsExactly(
                        "OUTBOX-215 2 events of channel 'orders' were already settled, by another relay or before a"
                                + " connection failure; they may be published twice.",
                        "OUTBOX-240 Channel 'orders' is stopping with 4 unacked events; they stay in the outbox and"
                                + " may be published twice.",
                        "OUTBOX-230 Unexpected error in a worker of channel 'orders'; the worker continues.");
    }

    @Test
    void delaysAreRoundedAndOneAttemptIsSingular() {
        listener.failureSettled(nacked(Optional.of(Duration.parse("PT1.967642612S"))));
        listener.failureSettled(nacked(Optional.empty()));

        assertThat(lines.get(0)).endsWith("retrying in 2 s. Cause: TooLarge");
        assertThat(lines.get(1)).contains("after 1 attempt (TooLarge).");
    }

    private record Row(OutboxEvent event, int attempts, Optional<RowFault> fault) implements Claimed {}

    private static SettledFailure nacked(Optional<Duration> delay) {
        return new SettledFailure(stored(EVENT, "TooLarge", delay), Optional.empty());
    }

    private static Failed stored(OutboxEvent row, String kind, Optional<Duration> delay) {
        return new Failed(new Row(row, 0, Optional.empty()), true, kind, "secret", delay, true);
    }

    /** Billing's first attempt, in a claim that is 380 ms old. */
    private void billingFails(OutboxEvent row, String receiver, Throwable cause, Optional<Duration> delay) {
        Decided decision = new Decided(Decided.Kind.ATTEMPT, receiver, cause, delay, Optional.of("billing"));
        Failed stored = stored(row, cause.getClass().getSimpleName(), delay.map(time -> time.plusMillis(380)));
        listener.consumerFailed(row, cause);
        listener.failureSettled(new SettledFailure(stored, Optional.of(decision)));
    }

    @Test
    void aConsumersFailureIsOneLineWithItsOwnDelay() {
        billingFails(
                EVENT, "shop.Billing.on", new IllegalStateException("secret"), Optional.of(Duration.ofMillis(200)));

        assertThat(lines)
                .containsExactly("OUTBOX-216 Event " + EVENT.id()
                        + " (order.placed, sequence 1) of channel 'orders' failed in the consumer"
                        + " 'billing' (attempts counted: 1); retrying in 200 ms. Cause: IllegalStateException");
    }

    @Test
    void aParkedCopyIsNamedAsTheEventThatItsConsumerHasSeen() {
        OutboxEvent copy = copyOf("order-7");

        billingFails(copy, "shop.Billing.on", new IllegalStateException("secret"), Optional.empty());

        assertThat(lines)
                .containsExactly(
                        "OUTBOX-217 Event order-7 (order.placed, sequence 701) of channel 'orders' failed in the consumer 'billing' and is"
                                + " in quarantine after 1 attempt (IllegalStateException). Inspect it with 'outboxctl show "
                                + copy.id() + "', then retry, repair or discard it.");
    }

    @Test
    void aFailureBeforeTheCallIsLoggedWithItsMessage() {
        billingFails(EVENT, "billing", new IllegalStateException("no id"), Optional.of(Duration.ofSeconds(1)));

        assertThat(lines).singleElement().asString().endsWith("Cause: java.lang.IllegalStateException: no id");
    }

    private static OutboxEvent copyOf(String id) {
        return parked(Map.of("ce.id", id, "ce.sequence", "701", "ce.subject", "42"));
    }

    private static OutboxEvent parked(Map<String, String> headers) {
        OutboxMessage.Builder parked = EVENT.message().toBuilder().channel("orders@billing");
        headers.forEach(parked::header);
        return new OutboxEvent(
                UUID.randomUUID(), parked.build(), OptionalLong.of(5), OptionalLong.of(4), Instant.EPOCH, 0, 1);
    }

    /** A row that cannot be read fails without a call, and so without a consumer's decision. */
    @Test
    void onlyAParkedEventNamesAConsumerThatWasNotCalled() {
        listener.failureSettled(new SettledFailure(
                stored(copyOf(EVENT.id().toString()), "Unreadable", Optional.empty()), Optional.empty()));
        listener.failureSettled(nacked(Optional.empty()));

        assertThat(lines).hasSize(2);
        assertThat(lines.get(0)).contains("of channel 'orders' failed in the consumer 'billing'");
        assertThat(lines.get(1)).doesNotContain("consumer");
    }

    @Test
    void theCommandForAParkedEventHasItsOwnId() {
        billingFails(copyOf(EVENT.id().toString()), "shop.Billing.on", new IllegalStateException(), Optional.empty());

        assertThat(lines).singleElement().asString().contains("'outboxctl show " + EVENT.id() + "'");
    }

    @Test
    void noLineHasTheChannelOrTheIdOfACopy() {
        OutboxEvent request = parked(ReprocessRequest.ofEvent(UUID.randomUUID(), EVENT));
        ShardId shard = new ShardId(request.channel(), 3);

        listener.paused(request.channel(), Duration.ofSeconds(1), new TimeoutException());
        listener.resumed(request.channel());
        listener.holdEnded(shard, 1);
        listener.settledElsewhere(shard, 1);
        listener.workerFailed(request.channel(), new IllegalStateException());
        listener.stoppedUnanswered(request.channel(), 1);
        listener.ackedTooLate(request);

        assertThat(lines).hasSize(7).allMatch(line -> line.contains("hannel 'orders' (parked for 'billing')"));
        assertThat(lines.get(6)).contains("event " + EVENT.id() + " (order.placed, sequence 1) ");
    }

    @Test
    void theAggregateIsNamedOnRequest() {
        new LoggingListener(now::get, new EventNames(true)).failureSettled(nacked(Optional.empty()));

        assertThat(lines).singleElement().asString().contains("(order.placed, sequence 1, aggregate 42)");
    }

    @Test
    void anEventThatTheLogHasNamedRecoversOnceAmongMany() {
        listener.failureSettled(nacked(Optional.of(Duration.ofSeconds(1))));
        lines.clear();

        for (OutboxEvent row : List.of(copyOf("a"), copyOf("b"), EVENT)) {
            listener.recovered(row);
            listener.acked(row, 1);
        }
        listener.acked(EVENT, 1);

        assertThat(lines)
                .containsExactly(
                        "OUTBOX-362 Event a (order.placed, sequence 701) of channel 'orders' has been processed by the"
                                + " consumer 'billing' after all.",
                        "OUTBOX-362 Event " + EVENT.id()
                                + " (order.placed, sequence 1) of channel 'orders' has been delivered after all.");
    }

    @Test
    void aSendThatHasFailedWithoutAnAttemptRecoversToo() {
        listener.acked(EVENT, 1);
        listener.failed(EVENT, new TimeoutException());
        listener.acked(EVENT, 1);

        assertThat(lines).extracting(line -> line.substring(0, 10)).containsExactly("OUTBOX-210", "OUTBOX-362");
    }
}
