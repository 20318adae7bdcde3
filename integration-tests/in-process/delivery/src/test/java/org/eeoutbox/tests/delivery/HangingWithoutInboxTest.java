package org.eeoutbox.tests.delivery;

import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An event is parked during its call only if the inbox will tell the copy of everything that the call may commit. */
@Tag("smoke")
@OutboxTest(
        beans = HangingWithoutInboxTest.App.class,
        config = {"outbox.channels=orders", "outbox.consumer.slow-after=5min", "outbox.consumer.timeout=1h"})
public class HangingWithoutInboxTest extends SickConsumerCase {

    public static class App {

        /** Both methods belong to the consumer "Billing". */
        @ApplicationScoped
        public static class Billing {

            @Incoming("orders")
            @Idempotent("Billing")
            public void charge(@ConsumedEvent(type = "charged") String event, EventMetadata metadata) throws Exception {
                work(metadata);
            }

            @Incoming("orders")
            @Transactional
            public void remind(@ConsumedEvent(type = "reminded") String event, EventMetadata metadata)
                    throws Exception {
                work(metadata);
            }
        }

        @ApplicationScoped
        public static class Mailer {

            @Incoming("orders")
            @Transactional
            public void mail(@ConsumedEvent(type = "mailed") String event, EventMetadata metadata) throws Exception {
                work(metadata);
            }
        }

        @ApplicationScoped
        public static class Shipping {

            @Incoming("orders")
            public void on(String event) {
                Effects.add("shipped a1");
            }
        }

        static void work(EventMetadata metadata) throws Exception {
            Effects.add("billed a1");
            SickConsumers.service.call("a1", metadata);
        }
    }

    @ParameterizedTest
    @CsvSource({"charged, true", "reminded, false", "mailed, false"})
    void aCallThatSucceedsAfterHangingTakesEffectOnce(String type, boolean parked) {
        SickConsumers.service = (event, metadata) -> answer.acquire();
        Nodes.Node node = nodes.start();
        Outbox appender = beans.select(Outbox.class).get();
        outbox.inTransaction(() -> appender.append(OutboxMessage.about("order", "a")
                .channel("orders")
                .type(type)
                .json("{}")
                .build()));
        eventually().until(answer::hasQueuedThreads);

        nodes.advance(Duration.ofMinutes(5));
        node.awaitWatchdog();
        if (parked) {
            awaitShipped(List.of("a1"));
        }
        recover();

        assertDrained(List.of("a"), 1);
    }
}
