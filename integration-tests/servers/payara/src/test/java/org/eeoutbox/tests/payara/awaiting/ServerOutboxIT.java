package org.eeoutbox.tests.payara.awaiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.assertj.core.api.AbstractThrowableAssert;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.testing.server.ServerOutbox;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** All tests share the tables, so each runs beside the failed events of the earlier ones. */
@ArquillianTest
class ServerOutboxIT {
    private static final List<String> CONSUMED = List.of("local", "batched", "kafka", "unparked", "renamed");
    private static final Duration BRIEF = Duration.ofSeconds(1);

    @Inject
    ServerOutbox outbox;

    @Inject
    Depot depot;

    @Inject
    UserTransaction transaction;

    @Deployment
    static WebArchive war() {
        TestWar war = new TestWar()
                .outbox()
                .classes(Depot.class, KafkaTopic.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.table.schema", "awaiting")
                .config("outbox.channels", String.join(",", CONSUMED) + ",astray,foreign")
                .config("outbox.consumer.circuit-breaker", "false")
                .config("outbox.consumer.batched.batch-size", "20")
                .config("outbox.consumer.unparked.on-failure", "retry")
                .config("mp.messaging.incoming.astray-loopback.topic", "awaiting-elsewhere")
                .config("mp.messaging.incoming.renamed-in.connector", "outbox-kafka")
                .config("mp.messaging.incoming.renamed-in.bootstrap.servers", "${kafka.bootstrap.servers}")
                .config("mp.messaging.incoming.renamed-in.topic", "awaiting-renamed");
        for (String channel : List.of("kafka", "unparked", "renamed", "astray", "foreign")) {
            war.kafkaChannel(channel, "awaiting-" + channel);
        }
        for (String incoming : List.of("kafka-loopback", "unparked-loopback", "astray-loopback", "renamed-in")) {
            war.config("mp.messaging.incoming." + incoming + ".group.id", "awaiting-" + incoming);
        }
        return war.build().addAsLibrary(ServerOutbox.jar());
    }

    private AbstractThrowableAssert<?, ?> failure(String channel, String... ids) {
        return assertThatThrownBy(() -> outbox.awaitDelivery(() -> depot.send(channel, ids)))
                .isInstanceOf(AssertionError.class);
    }

    private AbstractThrowableAssert<?, ?> timeout(ServerOutbox.Action<Exception> action) {
        return assertThatThrownBy(() -> outbox.awaitDelivery(BRIEF, action)).isInstanceOf(AssertionError.class);
    }

    @Test
    void everyConsumerHasEveryEvent() {
        for (String channel : CONSUMED) {
            outbox.awaitDelivery(
                    () -> depot.send(channel, Collections.nCopies(30, channel).toArray(String[]::new)));

            assertThat(Collections.frequency(Depot.EFFECTS, "carried " + channel))
                    .isEqualTo(30);
            assertThat(Collections.frequency(Depot.EFFECTS, "tracked " + channel))
                    .isEqualTo(30);
        }
    }

    @Test
    void aFailureIsReportedAfterTheOtherConsumersAndNotToTheNextTest() {
        for (String channel : CONSUMED) {
            String id = "broken " + channel;
            failure(channel, id, id)
                    .hasMessageStartingWith("The consumer 'carrier' of channel '" + channel)
                    .hasMessageEndingWith("No van")
                    .hasCauseExactlyInstanceOf(IllegalStateException.class)
                    .hasNoSuppressedExceptions();
            assertThat(Depot.EFFECTS).contains("tracked " + id);
            if (channel.equals("unparked")) {
                await().atMost(Duration.ofMinutes(1))
                        .pollInSameThread()
                        .untilAsserted(() -> timeout(() -> depot.send(channel, "behind"))
                                .hasMessageContaining("an earlier test's failing message"));
                Depot.REPAIRED.add(id);
            }

            outbox.awaitDelivery(() -> depot.send(channel, "after " + channel));
            assertThat(Depot.EFFECTS).contains("carried after " + channel);
        }
    }

    @Test
    void eventsThatConsumersFireAreFollowed() {
        outbox.awaitDelivery(() -> depot.send("local", "forward forward far"));
        assertThat(Depot.EFFECTS).contains("carried far");

        failure("local", "forward broken far")
                .hasMessageContaining("channel 'kafka'")
                .hasRootCauseMessage("No van");
    }

    @Test
    void anEarlierEventThatBlocksTheAggregateIsNamed() {
        for (String channel : List.of("local", "kafka")) {
            failure(channel, "refused").hasCauseInstanceOf(PermanentFailureException.class);

            failure(channel, "refused")
                    .hasMessageContainingAll(
                            "Cannot be delivered",
                            "consumer 'carrier'",
                            "its own aggregate ids",
                            "is quarantined",
                            "No address");
        }
    }

    @Test
    void aCallThatHasNotReturnedIsNotDelivered() {
        for (String channel : List.of("local", "kafka", "renamed")) {
            CountDownLatch gate = new CountDownLatch(1);
            Depot.GATES.put("slow " + channel, gate);
            try {
                timeout(() -> depot.send(channel, "slow " + channel))
                        .hasMessageContainingAll("Not delivered within PT1S", "channel '" + channel);
            } finally {
                gate.countDown();
            }
        }
    }

    @Test
    void theBrokersAckIsEnoughOnlyWithoutConsumers() {
        outbox.awaitDelivery(() -> depot.send("foreign", "abroad"));
        try (KafkaTopic topic = new KafkaTopic("awaiting-foreign")) {
            assertThat(topic.await(record -> true).key()).isEqualTo("abroad");
        }

        await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .untilAsserted(() -> timeout(() -> depot.send("astray", "lost"))
                        .hasMessageContaining("has left the outbox, but the consumer 'carrier' of channel 'astray'"));
    }

    @Test
    void aScheduledEventCountsOnceItIsDue() {
        timeout(() -> depot.schedule("tomorrow", Duration.ofDays(1))).hasMessageContaining("scheduled for later");

        outbox.awaitDelivery(() -> {
            depot.schedule("tomorrow", Duration.ofDays(1));
            depot.schedule("soon", BRIEF);
        });
        assertThat(Depot.EFFECTS).contains("carried soon").doesNotContain("carried tomorrow");
    }

    @Test
    void theTransactionHasToCommitInsideTheAction() throws Exception {
        transaction.begin();
        assertThatThrownBy(() -> outbox.awaitDelivery(() -> depot.send("local", "open")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("inside the action");
        timeout(transaction::rollback).hasMessageContaining("No event was committed");

        outbox.awaitDelivery(() -> {
            transaction.begin();
            depot.send("local", "open");
            transaction.commit();
        });
        assertThat(Depot.EFFECTS).containsOnlyOnce("carried open");
    }
}
