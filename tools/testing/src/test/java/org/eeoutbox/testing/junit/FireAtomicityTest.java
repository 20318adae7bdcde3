package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.assertj.core.util.Throwables;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.Outboxed;
import org.eeoutbox.testing.junit.ObservedShop.Broken;
import org.eeoutbox.testing.junit.ObservedShop.Checked;
import org.eeoutbox.testing.junit.ObservedShop.Committing;
import org.eeoutbox.testing.junit.ObservedShop.Paid;
import org.eeoutbox.testing.junit.ObservedShop.Placed;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If {@code fire} returns, the event commits with the data. If it throws, the commit fails with that cause. */
@NullMarked
@Tag("smoke")
@SuppressWarnings("NullAway.Init")
@OutboxTest(beans = {ObservedShop.class, FireAtomicityTest.Extremes.class})
@Tag("guard")
class FireAtomicityTest {

    private static final List<String> OBSERVERS = List.of("min", "zero", "early", "plain", "late", "max");

    @ApplicationScoped
    static class Extremes {
        void min(@Observes @Priority(Integer.MIN_VALUE) Placed event, ObservedShop.Observers observers) {
            observers.run("min", event);
        }

        void zero(@Observes @Priority(0) Placed event, ObservedShop.Observers observers) {
            observers.run("zero", event);
        }

        void max(@Observes @Priority(Integer.MAX_VALUE) Placed event, ObservedShop.Observers observers) {
            observers.run("max", event);
        }
    }

    @Inject
    ObservedShop.Sales sales;

    @Inject
    ObservedShop.Observers observers;

    @Inject
    Event<Object> events;

    @Inject
    Outbox messages;

    @Inject
    OutboxSchedule schedule;

    @PersistenceContext
    EntityManager em;

    @Test
    void anEventPrecedesItsFollowUpsAndHasWhatItsObserversAdded(TestOutbox outbox) {
        OBSERVERS.forEach(name -> observers.on(name, event -> {
            event.notes().add(name);
            events.fire(new Checked(event.id(), name));
        }));

        sales.sell(() -> events.fire(new Placed("1")));

        assertThat(outbox.committed().get(0).type()).isEqualTo("placed");
        assertThat(outbox.committed(Placed.class)).containsExactly(new Placed("1", OBSERVERS));
        assertThat(outbox.committed(Checked.class)).extracting(Checked::note).isEqualTo(OBSERVERS);
    }

    @Test
    void nestedCallsKeepTheirOrderAlsoAroundACancellation(TestOutbox outbox) {
        OutboxMessage reminder = message("reminder")
                .unordered()
                .availableAt(Instant.parse("2999-01-01T00:00:00Z"))
                .cancellable()
                .build();
        observers.on("early", event -> {
            schedule.cancel(reminder);
            if (event.id().length() < 3) {
                events.fire(new Placed(event.id() + "a"));
                events.fire(new Placed(event.id() + "b"));
            }
        });

        sales.sell(() -> {
            messages.append(reminder);
            messages.append(message("before").build());
            events.fire(new Placed("1"));
            messages.append(message("after").build());
        });

        assertThat(outbox.committed())
                .extracting(OutboxMessage::aggregateId)
                .containsExactly("before", "1", "1a", "1aa", "1ab", "1b", "1ba", "1bb", "after");
    }

    @Test
    void anObserversCaughtExceptionFailsTheCommit(TestOutbox outbox) {
        for (String name : OBSERVERS) {
            RuntimeException failure = new IllegalStateException(name);
            observers.on(name, event -> {
                throw failure;
            });
            assertThatThrownBy(() -> sales.sell(() -> assertThatThrownBy(() -> events.fire(new Placed("1")))
                            .isSameAs(failure)))
                    .rootCause()
                    .isSameAs(failure);
            observers.on(name, event -> {});
        }

        assertThat(sales.count()).isZero();
        assertThat(outbox.committed()).isEmpty();
    }

    @Test
    void aCaughtRefusalFailsTheCommit(TestOutbox outbox) {
        Map<String, Runnable> refusals = Map.of(
                "is null", () -> events.fire(new Checked(null, "")),
                "max-bytes", () -> events.fire(new Checked("1", "x".repeat(1_000_001))),
                "'key'", () -> events.fire(new Broken("")),
                "several outbox event types", () -> events.fire(new Ambiguous("1")),
                "'nowhere'",
                        () -> messages.append(message("1").channel("nowhere").build()),
                "not an event class", () -> schedule.cancel(String.class, "1"),
                "Cannot cancel the event",
                        () -> schedule.cancel(message("1").channel("nowhere").build()));

        refusals.forEach((text, call) -> {
            assertThatThrownBy(() -> sales.sell(caught(call)), text).rootCause().hasMessageContaining(text);
            assertThatThrownBy(() -> sales.sell(() -> events.fire(new Committing(call))), text)
                    .rootCause()
                    .hasMessageContaining(text);
        });

        assertThat(sales.count()).isZero();
        assertThat(outbox.committed()).isEmpty();
    }

    @Test
    void aCancellationThatFailsInTheDatabaseFailsTheCommit() {
        sales.sell(() -> em.createNativeQuery("ALTER TABLE outbox_waiting RENAME TO gone")
                .executeUpdate());

        assertThatThrownBy(() ->
                        sales.sell(caught(() -> schedule.cancel(message("1").build()))))
                .hasStackTraceContaining("OutboxStoreException");

        assertThat(sales.count()).isOne();
    }

    /** Servers log why a commit has failed. */
    @Test
    void theCommitsFailureQuotesNoSecret() {
        for (Object event : List.of(new Broken("4111-1111"), new Paid("1", "4111-1111"))) {
            assertThatThrownBy(() -> sales.sell(caught(() -> events.fire(event))))
                    .satisfies(failure -> assertThat(Throwables.getStackTrace(failure))
                            .contains("OutboxCaptureException")
                            .doesNotContain("4111-1111"));
        }
    }

    @Test
    void aFailureInAnObserversOwnTransactionStaysThere(TestOutbox outbox) {
        Runnable refused = caught(() -> events.fire(new Checked(null, "")));
        observers.on("plain", event -> caught(() -> sales.sell(refused)).run());

        sales.sell(() -> events.fire(new Placed("1")));

        assertThat(sales.count()).isOne();
        assertThat(outbox.committed()).extracting(OutboxMessage::type).containsExactly("placed");
    }

    @Test
    void aConsumerThatCatchesARefusalIsRetried(TestOutbox outbox) {
        sales.sell(() -> events.fire(new Placed("1")));
        observers.on(
                "consumer",
                event -> caught(() -> events.fire(new Checked(null, ""))).run());
        assertThatThrownBy(outbox::relay).hasStackTraceContaining("is null");

        observers.on("consumer", event -> events.fire(new Checked("1", "")));
        outbox.relay();

        assertThat(outbox.committed(Checked.class)).hasSize(1);
    }

    @Test
    void withoutATransactionNoObserverRuns() {
        observers.on("min", event -> sales.sell(() -> {}));

        assertThatThrownBy(() -> events.fire(new Placed("1"))).hasMessageContaining("without a transaction");

        assertThat(sales.count()).isZero();
    }

    @Test
    void anExecutorsThreadIsNamed() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        Executor executor = task -> {
            Thread thread = new Thread(task, "mailer-1");
            thread.setContextClassLoader(loader);
            thread.start();
        };

        assertThatThrownBy(() ->
                        sales.sell(() -> CompletableFuture.runAsync(() -> events.fire(new Placed("1")), executor)
                                .join()))
                .rootCause()
                .hasMessageContaining("without a transaction. This is the thread 'mailer-1' of an executor");
    }

    @Test
    void aByteArrayIsNamedAsTheCauseOfALargePayload(TestOutbox outbox) {
        byte[] scan = new byte[300_000];
        new Random(1).nextBytes(scan);

        assertThatThrownBy(() -> sales.sell(() -> events.fire(new Scanned("1", scan))))
                .hasMessageContaining("byte[] as an array of numbers")
                .hasMessageNotContaining("raise the limit");

        sales.sell(() -> events.fire(new Checked("1", Base64.getEncoder().encodeToString(scan))));
        assertThat(outbox.committed()).hasSize(1);
    }

    private static Runnable caught(Runnable call) {
        return () -> assertThatThrownBy(call::run).isInstanceOf(Exception.class);
    }

    private static OutboxMessage.Builder message(String id) {
        return OutboxMessage.about("order", id).type("noted").channel("orders");
    }

    @Outboxed(aggregate = "order", type = "left", channel = "orders")
    interface Left {
        @AggregateId
        String id();
    }

    @Outboxed(aggregate = "order", type = "right", channel = "orders")
    interface Right {
        @AggregateId
        String id();
    }

    @Outboxed(aggregate = "order", type = "scanned", channel = "orders")
    @SuppressWarnings("ArrayRecordComponent") // As users write it.
    public record Scanned(@AggregateId String id, byte[] image) {}

    record Ambiguous(String id) implements Left, Right {}
}
