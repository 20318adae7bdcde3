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
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.eeoutbox.tests.delivery.Retried.Paid;
import org.eeoutbox.tests.delivery.Retried.Placed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retry policies with {@code on-failure=quarantine}. */
@OutboxTest(
        beans = Retried.class,
        config = {
            "outbox.attempts.min-delay=1ms",
            "outbox.consumer.orders.on-failure=quarantine",
            "outbox.consumer.orders@Mailer.attempts.max=4",
            "outbox.consumer.payments.on-failure=quarantine",
            "outbox.consumer.payments@Mailer.retry-after=java.net.SocketException:1h"
        })
@Tag("smoke")
class ParkedRetriesTest {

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
    void eachCopyGetsItsConsumersAttempts() {
        fail("billed a1", 99, new IllegalStateException());
        fail("mailed a1", 99, new IllegalStateException());
        place("a1");
        nodes.start();

        eventually().until(() -> rows("outbox_quarantine").size() == 2);

        assertThat(rows("outbox_quarantine"))
                .containsExactly("orders@Mailer 4 IllegalStateException", "orders@billing 2 IllegalStateException");
    }

    @Test
    void aPermanentFailureIsQuarantinedWithoutAnotherCallUntilItIsRepublished() {
        fail("billed a1", 1, new PermanentFailureException("No such customer."));
        place("a1", "a2");
        nodes.start();

        eventually()
                .until(() -> rows("outbox_quarantine").size() == 1
                        && effects("mailed").size() == 2);
        assertThat(Effects.strings("SELECT error FROM outbox_quarantine"))
                .containsExactly(Retried.Billing.class.getName()
                        + ".placed: org.eeoutbox.PermanentFailureException: No such customer.");
        assertThat(calls("billed a1")).isOne();

        outbox.operations().republish(EventCriteria.in(EventState.QUARANTINED), Intent.because("test"), done -> {});
        eventually().until(() -> effects("billed").size() == 2);
        assertThat(effects("billed")).containsExactly("billed a1", "billed a2");
    }

    @Test
    void aReceivedEventWaitsInTheDatabaseAcrossARebalance() {
        fail("mailed a1", 1, new ConnectException());
        Nodes.Node first = nodes.start();
        List<String> acked = first.receive("payments", List.of(Records.paid("a", 1)));
        eventually().until(() -> acked.size() == 1 && !rows("outbox_waiting").isEmpty());
        first.stop();

        List<String> ackedLater = nodes.start()
                .receive("payments", List.of(Records.paid("a", 1), Records.paid("a", 2), Records.paid("b", 1)));
        eventually().until(() -> ackedLater.size() == 3);
        assertThat(effects("mailed")).containsExactly("mailed b1");
        assertThat(effects("billed")).hasSize(3);
        assertThat(rows("outbox_waiting")).containsExactly("payments@Mailer 0 retry-after");
        assertThat(calls("mailed a1")).isOne();

        outbox.operations().release(new AggregateKey("payments@Mailer", "order", "a"), Intent.because("test"));
        eventually().until(() -> effects("mailed").contains("mailed a2"));
        assertThat(effects("mailed")).containsExactly("mailed b1", "mailed a1", "mailed a2");
    }

    /** A copy that waited for the thread would be reserved, and after a pause or a stop look as if it had been tried. */
    @ParameterizedTest(name = "permanent: {0}")
    @ValueSource(booleans = {true, false})
    void aParkedFailureTakesEffectWhileTheChannelsOnlyThreadIsBusy(boolean permanent) {
        fail(
                "billed a1",
                1,
                permanent ? new PermanentFailureException("No rate.") : new RetryAfterException("Busy.", HOUR));
        Semaphore mailer = Retried.block("mailed a1");
        nodes.freezeConsumersClock();
        try {
            nodes.start().receive("payments", List.of(Records.paid("a", 1)));

            eventually()
                    .untilAsserted(() -> assertThat(rows(permanent ? "outbox_quarantine" : "outbox_waiting"))
                            .containsExactly("payments@billing "
                                    + (permanent ? "1 PermanentFailureException" : "0 retry-after")));
        } finally {
            mailer.release();
        }

        eventually().until(() -> Effects.all().equals(List.of("mailed a1")));
        assertThat(calls("billed a1")).isOne();
    }

    @Test
    void theKitParksBothOutcomes() {
        fail("mailed tax", 1, new RetryAfterException("Busy.", HOUR));
        fail("billed tax", 1, new PermanentFailureException("No rate."));

        assertThatThrownBy(() -> outbox.receive("payments", new Paid("tax")))
                .hasCauseInstanceOf(PermanentFailureException.class)
                .hasStackTraceContaining("Busy.");
        outbox.relay();

        assertThat(Effects.all()).containsExactly("mailed tax");
        assertThat(rows("outbox_quarantine")).containsExactly("payments@billing 1 PermanentFailureException");
    }
}
