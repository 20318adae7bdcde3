package org.eeoutbox.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.lab.RabbitMqBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RabbitConnectorIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String TO_QUEUE = "exchange.name=amq.default";
    private static RabbitMqBroker broker;

    private final Logger logger = Logger.getLogger("org.eeoutbox.rabbitmq");
    private final Admin admin = new Admin(broker);
    private final Wiring wiring = new Wiring(broker.uri());

    @BeforeAll
    static void startRabbit() {
        broker = RabbitMqBroker.startIn(null);
    }

    @AfterAll
    static void stopRabbit() {
        broker.close();
    }

    @AfterEach
    void closingLeavesNoThread() {
        logger.setFilter(null);
        wiring.close();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .extracting(Thread::getName)
                        .noneMatch(name -> name.startsWith("outbox-rabbitmq") || name.startsWith("AMQP Connection")));
    }

    @Test
    void tlsVerifiesTheCertificateAndTheHostName() throws Exception {
        admin.createQueue("tls", Map.of());

        assertThat(sendOne("tls", tls())).isEqualTo("ack");
        assertThat(sendOne("tls", tls("host=127.0.0.1"))).startsWith("CHANNEL").contains("subject alternative names");
        assertThat(sendOne("tls", tls("trust-store-path=")))
                .startsWith("CHANNEL")
                .contains("certification path");
        assertThat(sendOne("tls", tls("key-store-path="))).startsWith("CHANNEL");
        assertThat(admin.drain("tls")).hasSize(1);
    }

    @Test
    void aRefusedLoginRevealsNoPassword() {
        assertThat(sendOne("login", "password=hunter2"))
                .startsWith("CHANNEL")
                .contains("ACCESS_REFUSED")
                .doesNotContain("hunter2", RabbitMqBroker.PASSWORD);
    }

    @Test
    void aUserWhoMayOnlyWritePublishesToAnExistingExchange() throws Exception {
        admin.createQueue("limited", Map.of());
        admin.run(channel -> {
            channel.exchangeDeclare("limited", "fanout", true);
            channel.queueBind("limited", "limited", "");
        });
        broker.control("add_user", "writer", RabbitMqBroker.PASSWORD);
        broker.control("set_permissions", "writer", "^$", "^limited$", "^$");

        assertThat(sendOne("limited", "username=writer")).isEqualTo("ack");
        assertThat(sendOne("limited", "username=writer", TO_QUEUE))
                .startsWith("DESTINATION")
                .contains("ACCESS_REFUSED");
    }

    @Test
    @Tag("smoke")
    void aMissingExchangeOrAFullQueueIsNotTheEventsFault() throws Exception {
        assertThat(sendOne("absent", "exchange.declare=false"))
                .startsWith("CHANNEL")
                .contains("no exchange 'absent'");

        admin.createQueue("full", Map.of("x-max-length", 1, "x-overflow", "reject-publish"));
        assertThat(sendOne("full", TO_QUEUE)).isEqualTo("ack");
        assertThat(sendOne("full", TO_QUEUE)).startsWith("DESTINATION").contains("is full");
    }

    @Test
    @Tag("smoke")
    void aMessageThatTheClientRefusesDoesNotShiftTheConfirmsOfOthers() throws Exception {
        admin.createQueue("tags", Map.of());
        var out = wiring.outgoing("tags", TO_QUEUE);

        var results = Stream.of("tags", "x".repeat(256), "tags", "nowhere", "tags")
                .map(key -> out.apply(numbered(key, 0)))
                .toList();

        assertThat(results)
                .map(result -> result.join().split(" ", 2)[0])
                .containsExactly("ack", "PERMANENT", "ack", "DESTINATION", "ack");
        assertThat(admin.drain("tags")).hasSize(3);
    }

    @Test
    void aReservedHeaderIsTheEventsFault() throws Exception {
        admin.createQueue("reserved", Map.of());
        Publication event = Wiring.event("reserved", new byte[1], "CC");

        assertThat(wiring.outgoing("reserved", TO_QUEUE).apply(event).join()).startsWith("PERMANENT");
    }

    @Test
    @Tag("smoke")
    void aBlockedConnectionAcksNothingAndRecovers() throws Exception {
        admin.createQueue("alarm", Map.of());
        var out = wiring.outgoing("alarm", TO_QUEUE, "confirm-timeout=2s");
        awaitAck(out, "alarm");

        broker.control("set_vm_memory_high_watermark", "0");
        try {
            await().atMost(TIMEOUT)
                    .until(() -> out.apply(numbered("alarm", 1)).join().contains("blocked"));
            assertThat(out.apply(numbered("alarm", 2)))
                    .isCompletedWithValue("CHANNEL RabbitMQ has blocked the connection: low on memory.");
        } finally {
            broker.control("set_vm_memory_high_watermark", "0.6");
        }

        awaitAck(out, "alarm");
        assertThat(admin.drain("alarm")).isNotEmpty().noneMatch(message -> message.getBody()[0] == 2);
    }

    /** 30 MB exceed the socket's buffers, so the writer is stuck when the timeout comes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsRetainedWhileTheBrokerIsFrozen(boolean overTls) throws Exception {
        admin.createQueue("frozen", Map.of());
        var out = wiring.outgoing(
                "frozen", overTls ? tls("confirm-timeout=2s") : new String[] {TO_QUEUE, "confirm-timeout=2s"});
        awaitAck(out, "frozen");
        Set<Publication> retained = Collections.newSetFromMap(new WeakHashMap<>());

        broker.freeze();
        try {
            var results = Stream.generate(() -> Wiring.event("frozen", new byte[60_000]))
                    .limit(500)
                    .peek(retained::add)
                    .map(out)
                    .toList();
            assertThat(results).allSatisfy(result -> assertThat(result.join()).startsWith("CHANNEL"));
            await().atMost(TIMEOUT).until(() -> {
                System.gc();
                return retained.size() <= 1; // The one for which the writer is reconnecting.
            });
        } finally {
            broker.thaw();
        }
        awaitAck(out, "frozen");
    }

    @Test
    @Tag("smoke")
    void aConsumerGetsWhatWasPublishedBeforeItSubscribed() throws Exception {
        var stream = wiring.incoming("early");
        var out = wiring.outgoing("early");
        Publication empty = Wiring.event("any", new byte[0]);
        assertThat(out.apply(empty).join()).isEqualTo("ack");
        assertThat(out.apply(Wiring.event("any", null)).join()).isEqualTo("ack");
        admin.run(channel -> channel.basicPublish(
                "early",
                "any",
                new AMQP.BasicProperties.Builder()
                        .messageId("7")
                        .type("foreign")
                        .build(),
                new byte[1]));

        Supplier<Message<?>> in = subscribe(stream);

        Message<?> first = in.get();
        assertThat((byte[]) first.getPayload()).isEmpty();
        assertThat(first.unwrap(EventMetadata.class).id()).isEqualTo(empty.properties.getMessageId());
        assertThat(first.unwrap(EventMetadata.class).header("region")).contains("é 漢");
        assertThat(in.get().getPayload()).as("tombstone").isNull();
        assertThat(in.get().unwrap(EventMetadata.class))
                .extracting(EventMetadata::id, EventMetadata::type)
                .containsExactly("7", "foreign");
    }

    @Test
    @Tag("smoke")
    void aNackRedeliversTheUnackedMessagesInOrder() {
        Supplier<Message<?>> in = subscribe(wiring.incoming("again"));
        var out = wiring.outgoing("again");
        IntStream.range(0, 5)
                .forEach(i -> assertThat(out.apply(numbered("any", i)).join()).isEqualTo("ack"));
        List<Message<?>> first = Stream.generate(in).limit(5).toList();

        first.get(0).ack();
        first.get(1).nack(new IllegalStateException());

        assertThat(Stream.generate(in).limit(4).map(RabbitConnectorIT::number)).containsExactly(1, 2, 3, 4);
        assertThat(first.get(2).ack()).as("an ack from before the redelivery").isCompleted();
    }

    @ParameterizedTest
    @CsvSource({"default-limit, 22", "policy-limit, 4"})
    @Tag("smoke")
    void aMessageThatKeepsFailingTakesNoOtherToTheDeliveryLimit(String queue, int nacks) throws Exception {
        if (queue.equals("default-limit")) {
            admin.createQueue(queue, Map.of("x-queue-type", "quorum"));
        } else {
            broker.control("set_policy", queue, "^" + queue + "$", "{\"delivery-limit\":2}", "--apply-to", "queues");
        }
        var stream = wiring.incoming(queue, TO_QUEUE);
        awaitAck(wiring.outgoing(queue, TO_QUEUE), queue);
        publishNumbers(queue, 1, 150);

        List<Integer> acked = consume(stream, nacks);

        await().atMost(TIMEOUT).until(() -> acked.contains(149));
        assertThat(acked).isEqualTo(IntStream.range(0, 150).boxed().toList());
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 0", "4, 1"})
    void aMessageThatKeepsBlockingOthersWarnsThatItReachesNoDeliveryLimit(int nacks, int warnings) throws Exception {
        String queue = "blocked-" + nacks;
        admin.createQueue(queue, Map.of("x-queue-type", "quorum", "x-delivery-limit", 2));
        publishNumbers(queue, 0, 5);
        Queue<String> log = new LinkedBlockingDeque<>();
        logger.setFilter(entry -> log.add(entry.getMessage()));

        List<Integer> acked = consume(wiring.incoming(queue, TO_QUEUE), nacks);

        await().atMost(TIMEOUT).until(() -> acked.contains(4));
        assertThat(acked).containsExactly(0, 1, 2, 3, 4);
        assertThat(log)
                .filteredOn(line -> line.startsWith("OUTBOX-532"))
                .hasSize(warnings)
                .allSatisfy(line -> assertThat(line).contains(queue, "failure-strategy=reject", "prefetch=1"));
    }

    @Test
    void aFailingMessageThatIsAloneReachesTheDeliveryLimit() throws Exception {
        admin.createQueue("poison", Map.of());
        admin.createQueue(
                "alone",
                Map.of(
                        "x-queue-type", "quorum",
                        "x-delivery-limit", 2,
                        "x-dead-letter-exchange", "",
                        "x-dead-letter-routing-key", "poison"));
        publishNumbers("alone", 0, 1);

        consume(wiring.incoming("alone", TO_QUEUE), Integer.MAX_VALUE);

        await().atMost(TIMEOUT).until(() -> admin.drain("poison").size() == 1);
    }

    @Test
    @Tag("smoke")
    void aNackKeepsTheOrderAfterANodeWithALargerPrefetch() throws Exception {
        admin.createQueue("smaller", Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
        publishNumbers("smaller", 0, 250);
        try (Wiring larger = new Wiring(broker.uri())) {
            Queue<Message<?>> prefetched = new LinkedBlockingDeque<>();
            larger.incoming("smaller", TO_QUEUE, "prefetch=400")
                    .forEach(prefetched::add)
                    .run();
            await().atMost(TIMEOUT).until(() -> prefetched.size() == 250);
        }

        List<Integer> acked = consume(wiring.incoming("smaller", TO_QUEUE), 1);

        await().atMost(TIMEOUT).until(() -> acked.size() >= 250);
        assertThat(acked).isEqualTo(IntStream.range(0, 250).boxed().toList());
    }

    @Test
    void repeatedReconnectionsWarnOfTheDeliveryLimit() throws Exception {
        admin.createQueue("returned", Map.of("x-queue-type", "quorum"));
        publishNumbers("returned", 0, 2);
        Queue<String> log = new LinkedBlockingDeque<>();
        logger.setFilter(entry -> log.add(entry.getMessage()));

        for (int returns = 0; returns <= 3; returns++) {
            assertThat(log).noneMatch(line -> line.startsWith("OUTBOX-515"));
            try (Wiring node = new Wiring(broker.uri())) {
                Supplier<Message<?>> in = subscribe(node.incoming("returned", TO_QUEUE));
                assertThat(List.of(number(in.get()), number(in.get()))).containsExactly(0, 1);
            }
        }

        assertThat(log).anyMatch(line -> line.startsWith("OUTBOX-515") && line.contains("'returned' 3 times"));
    }

    @Test
    @Tag("smoke")
    void aStreamIsRefusedByName() throws Exception {
        admin.createQueue("log", Map.of("x-queue-type", "stream"));

        subscribe(wiring.incoming("log", TO_QUEUE));

        await().atMost(TIMEOUT).until(() -> wiring.status("log").state() != State.STARTING);
        assertThat(wiring.status("log").state()).isEqualTo(State.NOT_RECEIVING);
        assertThat(wiring.status("log").detail()).contains("streams are not supported");
    }

    @Test
    void aDeletedExchangeIsReportedAndBoundAgainOnceItIsBack() throws Exception {
        Supplier<Message<?>> in = subscribe(wiring.incoming("rebound"));
        awaitState("rebound", State.RECEIVING);

        Queue<String> log = new LinkedBlockingDeque<>();
        logger.setFilter(entry -> log.add(entry.getMessage()));
        admin.run(channel -> channel.exchangeDelete("rebound"));
        awaitState("rebound", State.NOT_RECEIVING);
        assertThat(wiring.status("rebound").detail()).contains("no exchange 'rebound'");
        publishNumbers("rebound", 7, 8);
        assertThat(number(in.get())).as("the queue is still consumed").isEqualTo(7);

        try (Wiring producer = new Wiring(broker.uri())) {
            awaitAck(producer.outgoing("rebound"), "any");
        }
        assertThat(number(in.get())).isZero();
        awaitState("rebound", State.RECEIVING);
        awaitLog(log, "OUTBOX-516", "OUTBOX-517");
    }

    @Test
    @Tag("smoke")
    void aDeletedExchangeIsReportedEvenIfItIsReplacedAtOnce() throws Exception {
        Queue<String> log = new LinkedBlockingDeque<>();
        logger.setFilter(entry -> log.add(entry.getMessage()));
        Supplier<Message<?>> in = subscribe(wiring.incoming("replaced", "queue.name=billing"));
        awaitLog(log, "OUTBOX-513");

        replaceExchange("replaced");
        awaitLog(log, "OUTBOX-517");
        assertThat(log)
                .filteredOn(line -> line.startsWith("OUTBOX-518"))
                .singleElement()
                .asString()
                .contains("queue 'billing' missing", "exchange 'replaced'", "may have been dropped");
        admin.run(channel -> {
            channel.basicPublish("billing.bound-to.replaced", "", null, new byte[] {1});
            channel.basicPublish("replaced", "any", null, new byte[] {2});
        });
        assertThat(number(in.get())).as("the marker routes nothing").isEqualTo(2);

        // The marker is back, and a new connection checks it too. Deleting the queue forces one.
        log.clear();
        replaceExchange("replaced");
        admin.run(channel -> channel.queueDelete("billing"));
        await().atMost(TIMEOUT).until(() -> log.stream().anyMatch(line -> line.startsWith("OUTBOX-518")));
    }

    @Test
    void anExchangeThatStaysIsNotReportedAsReplaced() throws Exception {
        Queue<String> log = new LinkedBlockingDeque<>();
        logger.setFilter(entry -> log.add(entry.getMessage()));
        subscribe(wiring.incoming("stays"));
        awaitLog(log, "OUTBOX-513");

        admin.run(channel -> channel.queueDelete("stays"));

        awaitLog(log, "OUTBOX-512", "OUTBOX-513");
        assertThat(log).noneMatch(line -> line.matches("OUTBOX-51[6-9].*"));
    }

    @Test
    void aConsumerWhoMayNotWriteToTheExchangeWorksWithoutTheMarker() throws Exception {
        admin.run(channel -> channel.exchangeDeclare("guarded", "topic", true));
        broker.control("add_user", "reader", RabbitMqBroker.PASSWORD);
        broker.control("set_permissions", "reader", "^audit", "^audit", "^audit|^guarded$");
        Queue<String> log = new LinkedBlockingDeque<>();
        logger.setFilter(entry -> log.add(entry.getMessage()));

        Supplier<Message<?>> in = subscribe(wiring.incoming("guarded", "queue.name=audit", "username=reader"));

        awaitLog(log, "OUTBOX-519", "OUTBOX-513");
        assertThat(log.peek()).contains("ACCESS_REFUSED");
        admin.run(channel -> channel.basicPublish("guarded", "any", null, new byte[] {3}));
        assertThat(number(in.get())).isEqualTo(3);
        assertThatThrownBy(() -> admin.run(channel -> channel.exchangeDeclarePassive("audit.bound-to.guarded")))
                .rootCause()
                .hasMessageContaining("NOT_FOUND");
    }

    private void replaceExchange(String name) throws Exception {
        admin.run(channel -> {
            channel.exchangeDelete(name);
            channel.exchangeDeclare(name, "topic", true);
        });
    }

    @Test
    void aReconnectionSoonAfterTheStartIsLogged() throws Exception {
        Queue<String> log = new LinkedBlockingDeque<>();
        logger.setFilter(entry -> log.add(entry.getMessage()));
        subscribe(wiring.incoming("recreated"));
        awaitState("recreated", State.RECEIVING);

        admin.run(channel -> channel.queueDelete("recreated"));

        awaitLog(log, "OUTBOX-513", "OUTBOX-512", "OUTBOX-513");
    }

    private static void awaitLog(Queue<String> log, String... ids) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(log)
                        .extracting(line -> line.substring(0, "OUTBOX-nnn".length()))
                        .endsWith(ids));
    }

    private void awaitState(String channel, State state) {
        await().atMost(TIMEOUT).until(() -> wiring.status(channel).state(), state::equals);
    }

    private void publishNumbers(String queue, int from, int until) throws Exception {
        admin.run(channel -> {
            channel.txSelect();
            for (int number = from; number < until; number++) {
                channel.basicPublish("", queue, null, new byte[] {(byte) number});
            }
            channel.txCommit();
        });
    }

    /** Nacks the message 0 that often, and acks all else. Returns the acked numbers. */
    private static List<Integer> consume(PublisherBuilder<? extends Message<?>> stream, int nacks) {
        List<Integer> acked = new CopyOnWriteArrayList<>();
        AtomicInteger failures = new AtomicInteger();
        stream.forEach(message -> {
                    if (number(message) == 0 && failures.getAndIncrement() < nacks) {
                        message.nack(new IllegalStateException());
                    } else {
                        acked.add(number(message));
                        message.ack();
                    }
                })
                .run();
        return acked;
    }

    @Test
    @Tag("smoke")
    void aHeldSuccessorFollowsTheRedeliveryWhileOtherAggregatesKeepTheirAcks() throws Exception {
        admin.createQueue("held", Map.of("x-queue-type", "quorum"));
        publishSubjects("held", "a", "a", "b", "b");
        Supplier<Message<?>> in = subscribe(wiring.incoming("held", TO_QUEUE, "hold-successors=true"));
        List<Message<?>> first = Stream.generate(in).limit(2).toList();
        assertThat(first).map(RabbitConnectorIT::number).containsExactly(0, 2);

        first.get(0).nack(new IllegalStateException());
        first.get(1).ack();

        List<Message<?>> second = Stream.generate(in).limit(2).toList();
        assertThat(second).map(RabbitConnectorIT::number).containsExactly(0, 3);
        second.get(0).ack();
        assertThat(number(in.get())).isEqualTo(1);
    }

    @Test
    @Tag("smoke")
    void aLateAckFromBeforeAReconnectionAcksNoOtherMessage() throws Exception {
        admin.createQueue("stale", Map.of("x-queue-type", "quorum"));
        publishSubjects("stale", "a", "a", "b");
        Supplier<Message<?>> in = subscribe(wiring.incoming("stale", TO_QUEUE));
        List<Message<?>> before = Stream.generate(in).limit(3).toList();

        broker.control("close_all_connections", "test");
        List<Message<?>> after = Stream.generate(in).limit(3).toList();
        before.forEach(Message::ack);
        after.get(0).ack();
        after.get(1).nack(new IllegalStateException());

        assertThat(after).map(RabbitConnectorIT::number).containsExactly(0, 1, 2);
        assertThat(Stream.generate(in).limit(2).map(RabbitConnectorIT::number)).containsExactly(1, 2);
    }

    @Test
    void theMetadataListsEverythingThatAForeignMessageHas() throws Exception {
        admin.createQueue("foreign", Map.of());
        var properties = new AMQP.BasicProperties.Builder()
                .correlationId("c-1")
                .replyTo("answers")
                .contentEncoding("gzip")
                .headers(Map.of(
                        "count", 7, "binary", new byte[] {-1, 0}, "table", Map.of("list", List.of("é", new byte[] {'x'
                        }))))
                .build();
        admin.run(channel -> channel.basicPublish("", "foreign", properties, new byte[1]));

        assertThat(subscribe(wiring.incoming("foreign", TO_QUEUE))
                        .get()
                        .unwrap(EventMetadata.class)
                        .headers())
                .containsAllEntriesOf(Map.of(
                        "count", "7",
                        "binary", "/wA=",
                        "table", "{list=[é, x]}",
                        "amqp.correlation-id", "c-1",
                        "amqp.reply-to", "answers",
                        "amqp.content-encoding", "gzip",
                        "amqp.routing-key", "foreign"));
    }

    /** Each message's body is its index. */
    private void publishSubjects(String queue, String... subjects) throws Exception {
        admin.run(channel -> {
            channel.txSelect();
            for (int i = 0; i < subjects.length; i++) {
                var properties = new AMQP.BasicProperties.Builder().headers(Map.of("ce_subject", subjects[i]));
                channel.basicPublish("", queue, properties.build(), new byte[] {(byte) i});
            }
            channel.txCommit();
        });
    }

    @Test
    @Tag("smoke")
    void rejectUsesTheDeadLetterExchangeOfAnExistingQueue() throws Exception {
        admin.createQueue("dead", Map.of());
        admin.createQueue("rejects", Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", "dead"));
        Supplier<Message<?>> in = subscribe(wiring.incoming("rejects", "failure-strategy=reject"));
        assertThat(sendOne("rejects")).isEqualTo("ack");

        in.get().nack(new IllegalStateException());

        await().atMost(TIMEOUT).until(() -> admin.drain("dead").size() == 1);
    }

    @Test
    @Tag("smoke")
    void rejectKeepsTheMessagesOfAQueueThatTheConnectorCreated() throws Exception {
        Supplier<Message<?>> in = subscribe(wiring.incoming("own", "failure-strategy=reject"));
        awaitAck(wiring.outgoing("own"), "any");

        in.get().nack(new IllegalStateException());

        await().atMost(TIMEOUT).until(() -> admin.drain("own.dlq").size() == 1);
    }

    @Test
    void aConsumerRecreatesItsDeletedQueue() throws Exception {
        Supplier<Message<?>> in = subscribe(wiring.incoming("deleted"));
        var out = wiring.outgoing("deleted");
        assertThat(out.apply(numbered("any", 9)).join()).isEqualTo("ack");
        in.get().ack();

        admin.run(channel -> channel.queueDelete("deleted"));

        awaitAck(out, "any");
        assertThat(number(in.get())).isZero();
    }

    @Test
    @Tag("smoke")
    void aSecondNodeReceivesOnlyAfterTheFirstHasStopped() {
        Supplier<Message<?>> standby;
        try (Wiring other = new Wiring(broker.uri())) {
            Supplier<Message<?>> active = subscribe(other.incoming("nodes"));
            var out = other.outgoing("nodes");
            awaitAck(out, "any");
            active.get().ack();
            Queue<String> log = new LinkedBlockingDeque<>();
            logger.setFilter(entry -> log.add(entry.getMessage()));
            standby = subscribe(wiring.incoming("nodes"));
            // The broker's consumer count leaves out those that wait.
            await().atMost(TIMEOUT).until(() -> log.stream().anyMatch(line -> line.startsWith("OUTBOX-513")));
            for (int i = 1; i <= 3; i++) {
                assertThat(out.apply(numbered("any", i)).join()).isEqualTo("ack");
                assertThat(number(active.get())).isEqualTo(i);
            }
        }
        assertThat(Stream.generate(standby).limit(3).map(RabbitConnectorIT::number))
                .containsExactly(1, 2, 3);
    }

    private static String[] tls(String... overrides) {
        return Stream.concat(
                        Stream.of(
                                TO_QUEUE,
                                "host=localhost",
                                "port=" + broker.tlsPort(),
                                "trust-store-path=" + broker.certificate(),
                                "key-store-path=" + broker.keyStore(),
                                "key-store-password=" + RabbitMqBroker.PASSWORD),
                        Stream.of(overrides))
                .toArray(String[]::new);
    }

    private String sendOne(String channel, String... attributes) {
        return wiring.outgoing(channel, attributes).apply(numbered(channel, 0)).join();
    }

    private static void awaitAck(Function<Object, CompletableFuture<String>> out, String key) {
        await().atMost(TIMEOUT).until(() -> out.apply(numbered(key, 0)).join(), "ack"::equals);
    }

    private static Supplier<Message<?>> subscribe(PublisherBuilder<? extends Message<?>> stream) {
        Queue<Message<?>> received = new LinkedBlockingDeque<>();
        stream.forEach(received::add).run();
        return () -> await().atMost(TIMEOUT).until(received::poll, Objects::nonNull);
    }

    private static Publication numbered(String routingKey, int number) {
        return Wiring.event(routingKey, new byte[] {(byte) number});
    }

    private static int number(Message<?> message) {
        return Byte.toUnsignedInt(((byte[]) message.getPayload())[0]);
    }
}
