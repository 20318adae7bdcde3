package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.Retried.calls;
import static org.eeoutbox.tests.delivery.Retried.effects;
import static org.eeoutbox.tests.delivery.Retried.fail;
import static org.eeoutbox.tests.delivery.Retried.rows;

import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.FileNotFoundException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.Retried.Placed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Retry policies without parking: the relay retries a local event, and a broker's message is retried in place. */
@OutboxTest(
        beans = Retried.class,
        config = {
            "outbox.attempts.min-delay=1ms",
            "outbox.attempts.max-delay=2ms",
            "outbox.consumer.orders.attempts.max=3",
            "outbox.consumer.orders@Mailer.attempts.max=5",
            "outbox.consumer.orders.retry-after=java.util.concurrent.TimeoutException:1h",
            "outbox.consumer.payments.on-failure=skip",
            "outbox.consumer.payments.concurrency=2",
            "outbox.consumer.payments.slow-after=10ms",
            "outbox.consumer.payments@Mailer.attempts.max=5",
            "outbox.consumer.payments@Mailer.permanent-failures=java.io.IOException",
            "outbox.consumer.orders.on-failure=retry"
        })
@Tag("guard")
class RetriesTest {

    private static final Duration HOUR = Duration.ofHours(1);

    @Inject
    TestOutbox outbox;

    @Inject
    Event<Placed> placed;

    @Inject
    @Any
    Instance<Object> beans;

    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Retried.reset();
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void place(String... names) {
        for (String name : names) {
            outbox.inTransaction(() -> placed.fire(new Placed(name.substring(0, 1), name)));
        }
    }

    @Test
    void aLocalEventGetsTheAttemptsOfTheConsumerThatFails() {
        fail("billed a1", 99, new IllegalStateException());
        fail("mailed b1", 99, new IllegalArgumentException());
        fail("billed c1", 99, new PermanentFailureException("No such customer."));
        place("a1", "b1", "c1");
        nodes.start();

        eventually().until(() -> rows("outbox_quarantine").size() == 3);

        assertThat(rows("outbox_quarantine"))
                .containsExactlyInAnyOrder(
                        "orders 3 IllegalStateException",
                        "orders 5 IllegalArgumentException",
                        "orders 1 PermanentFailureException");
        assertThat(effects("billed")).containsExactly("billed b1");
    }

    @Test
    void aLocalWaitHoldsOnlyItsAggregateAndSurvivesARestart() {
        fail("billed a1", 5, new RetryAfterException("Busy.", Duration.ZERO));
        fail("billed a1", 1, new RetryAfterException("Busy.", HOUR, new SQLTransientConnectionException()));
        place("a1", "a2");
        Nodes.Node first = nodes.start();
        eventually().until(() -> isDueInAnHour());
        first.stop();

        nodes.start();
        place("b1");
        eventually().until(() -> effects("billed").contains("billed b1"));
        assertThat(calls("billed a1")).isEqualTo(6);
        assertThat(rows("outbox_waiting")).containsExactly("orders 0 retry-after");
        assertThat(beans.select(Backlog.class)
                        .get()
                        .read(Set.of("orders"))
                        .get("orders")
                        .retryAfterAge())
                .isPresent();
        assertThat(nodes.unavailable).isEmpty();

        outbox.operations().release(new AggregateKey("orders", "order", "a"), Intent.because("test"));
        eventually().until(() -> effects("billed").size() == 3);
        assertThat(effects("billed")).containsExactly("billed b1", "billed a1", "billed a2");
    }

    private static boolean isDueInAnHour() {
        return !Effects.strings("SELECT id FROM outbox_waiting WHERE available_at > DATEADD(MINUTE, 50, NOW())")
                .isEmpty();
    }

    @Test
    void oneConsumersFailedAttemptDoesNotShortenAnothersWait() {
        fail("billed a1", 1, new IllegalStateException());
        fail("mailed a1", 1, new TimeoutException());
        place("a1");
        nodes.start();

        eventually().until(() -> isDueInAnHour());

        assertThat(rows("outbox_waiting")).containsExactly("orders 1 IllegalStateException");
        assertThat(Effects.all()).isEmpty();
        // The wait counts from the failure, and not from the start of the claim's transaction.
        String due = Effects.strings(
                        "SELECT CAST(EXTRACT(EPOCH FROM available_at) * 1000 AS bigint) FROM outbox_waiting")
                .get(0);
        assertThat(Long.parseLong(due))
                .isGreaterThanOrEqualTo(Retried.lastFailure.plus(HOUR).toEpochMilli() - 2);
    }

    @Test
    void aReceivedMessageIsSkippedOnlyWhenEachConsumerHasHadItsOwnAttempts() {
        fail("billed a1", 99, new IllegalStateException());
        fail("mailed a1", 4, new IllegalStateException());
        fail("billed a2", 5, new RetryAfterException("Busy.", Duration.ZERO));
        fail("mailed a2", 99, new FileNotFoundException());

        List<String> acked = nodes.start().receive("payments", List.of(Records.paid("a", 1), Records.paid("a", 2)));
        eventually().until(() -> acked.size() == 2);

        assertThat(Effects.all()).containsExactly("mailed a1", "billed a2");
        assertThat(calls("billed a1")).isEqualTo(2);
        assertThat(calls("mailed a2")).isOne();
    }

    @Test
    void aWaitInPlaceIsReportedAndHoldsNeitherOtherConsumersNorOtherAggregates() {
        fail("billed a1", 1, new RetryAfterException("Busy.", HOUR));
        fail("mailed a1", 3, new IllegalStateException());
        Nodes.Node node = nodes.start();

        List<String> acked =
                node.receive("payments", List.of(Records.paid("a", 1), Records.paid("a", 2), Records.paid("b", 1)));
        eventually().until(() -> Effects.all().size() == 3);

        assertThat(Effects.all()).containsExactlyInAnyOrder("mailed a1", "billed b1", "mailed b1");
        assertThat(calls("billed a1")).isOne();
        assertThat(acked).isEmpty();
        eventually()
                .untilAsserted(() -> assertThat(node.engine.stalledConsumers())
                        .extracting(StalledConsumer::reason)
                        .anyMatch(reason -> reason.contains("billing has asked for a wait of PT1H")));
        assertThat(node.engine.retryAge("payments")).isPositive();
        assertThat(node.engine.retryAge("orders")).isZero();
    }

    @Test
    void theKitSkipsWaitsAndCountsAsAServerDoes() {
        fail("mailed a1", 6, new TimeoutException());
        fail("billed b1", 1, new PermanentFailureException("No such customer."));
        place("a1", "b1");

        assertThatThrownBy(outbox::relay).hasCauseInstanceOf(TimeoutException.class);
        assertThat(rows("outbox_quarantine")).containsExactly("orders 1 PermanentFailureException");
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(outbox::relay).hasCauseInstanceOf(TimeoutException.class);
        }
        assertThat(rows("outbox_waiting")).containsExactly("orders 0 retry-after");
        outbox.relay();

        assertThat(effects("mailed a")).containsExactly("mailed a1");
    }
}
