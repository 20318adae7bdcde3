package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.Records.paid;

import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a channel with {@code on-failure=quarantine} does not park. */
@OutboxTest(
        beans = DirectDeliveryTest.App.class,
        config = {
            "outbox.attempts.min-delay=1ms",
            "outbox.consumer.payments.on-failure=quarantine",
            "outbox.consumer.payments.concurrency=2"
        })
@Tag("smoke")
@Tag("guard")
public class DirectDeliveryTest {

    static volatile Consumer<String> billing;
    static volatile Consumer<String> mailer;
    static volatile boolean readOnly;

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("payments")
            public void on(Paid event) {
                billing.accept(event.name());
                Effects.add(event.name());
            }
        }

        /** Is called after billing. */
        @ApplicationScoped
        public static class Mailer {
            @Incoming("payments")
            public void on(Paid event) {
                mailer.accept(event.name());
            }
        }

        /** The store's own tests show that the probe notices a read-only server. */
        @Decorator
        @Priority(1)
        public abstract static class Probe implements ConsumerSupport {
            @Inject
            @Delegate
            ConsumerSupport real;

            @Override
            public boolean isDatabaseAvailable() {
                return !readOnly && real.isDatabaseAvailable();
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    private final AtomicInteger calls = new AtomicInteger();
    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Effects.create();
        readOnly = false;
        mailer = name -> {};
        failWhile(1);
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void failWhile(int failures) {
        billing = name -> {
            if (calls.incrementAndGet() <= failures) {
                throw new IllegalStateException("Not now.");
            }
        };
    }

    private static List<String> everParked() {
        return Effects.strings("SELECT last_sequence FROM outbox_aggregate");
    }

    @Test
    void parkingWakesTheRelay() {
        nodes.stopPolling();

        nodes.start().receive("payments", List.of(paid("a", 1)));

        eventually().untilAsserted(() -> assertThat(Effects.all()).containsExactly("a1"));
        assertThat(everParked()).containsExactly("1");
    }

    @Test
    void anEventWaitsForADrainingQueueInsteadOfJoiningIt() {
        CompletableFuture<Void> drained = new CompletableFuture<>();
        CompletableFuture<Void> waiting = new CompletableFuture<>();
        mailer = name -> {
            if (name.equals("a2")) {
                waiting.complete(null);
                drained.join();
            }
        };
        nodes.startWithoutRelay().receive("payments", List.of(paid("a", 1), paid("a", 2), paid("a", 3)));
        eventually().until(waiting::isDone);

        nodes.start();
        eventually()
                .until(() -> !Effects.strings("SELECT id FROM outbox_published").isEmpty());
        drained.complete(null);

        eventually().untilAsserted(() -> assertThat(Effects.all()).containsExactly("a1", "a2", "a3"));
        assertThat(everParked()).containsExactly("1");
    }

    @Test
    void anEventJoinsAQueueThatDoesNotDrain() {
        List<String> acked = nodes.startWithoutRelay().receive("payments", List.of(paid("a", 1), paid("a", 2)));

        eventually().until(() -> acked.size() == 2);
        assertThat(everParked()).containsExactly("2");
        assertThat(Effects.all()).isEmpty();
    }

    @Test
    void aFailureDuringAnOutageIsRetriedInPlace() {
        readOnly = true;
        failWhile(5);

        List<String> acked = nodes.start().receive("payments", List.of(paid("a", 1)));

        eventually().until(() -> acked.size() == 1);
        assertThat(Effects.all()).containsExactly("a1");
        assertThat(everParked()).isEmpty();
    }

    @Test
    void aFailureDuringAShutdownIsLeftToTheBroker() {
        CompletableFuture<Void> stopping = new CompletableFuture<>();
        billing = name -> {
            calls.incrementAndGet();
            stopping.join();
            throw new IllegalStateException("The context has been destroyed.");
        };
        Nodes.Node node = nodes.start();
        List<String> acked = node.receive("payments", List.of(paid("a", 1)));
        eventually().until(() -> calls.get() == 1);

        node.engine.stop(Duration.ofMinutes(1), () -> {}, () -> stopping.complete(null));

        assertThat(everParked()).isEmpty();
        assertThat(acked).isEmpty();
    }
}
