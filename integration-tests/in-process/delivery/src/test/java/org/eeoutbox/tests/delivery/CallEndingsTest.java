package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Acknowledgment;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every way in which a call can end, for each signature, with and without the inbox. The first call writes its effect
 * and then misbehaves; the second behaves. Exactly one effect must be committed, by the second.
 */
@OutboxTest(
        beans = CallEndingsTest.App.class,
        config = {"outbox.channels=calls", "outbox.attempts.max=5"})
@Tag("smoke")
@Tag("guard")
public class CallEndingsTest {

    enum Ending {
        RETURNS,
        THROWS,
        THROWS_CHECKED,
        THROWS_ERROR,
        MARKS_ROLLBACK,
        COMMIT_FAILS,
        LEAVES_TRANSACTION,
        LEAVES_TRANSACTION_AND_THROWS,
        NACKS,
        NACKS_WITHOUT_REASON,
        NACKS_THEN_ACKS,
        NACKS_A_COPY,
        RETURNS_NACK,
        RETURNS_FAILED_STAGE
    }

    static volatile Ending ending;
    static final AtomicInteger CALLS = new AtomicInteger();

    public static class App {

        @ApplicationScoped
        public static class Script {
            @Resource
            TransactionSynchronizationRegistry registry;

            @Resource
            UserTransaction user;

            public CompletionStage<Void> play(Message<String> message) throws Exception {
                return play(message, () -> CompletableFuture.completedStage(null));
            }

            /** For a method without the inbox, which has to ack its message. The ack precedes a commit that fails. */
            public CompletionStage<Void> playAndAck(Message<String> message) throws Exception {
                return play(message, message::ack);
            }

            private CompletionStage<Void> play(Message<String> message, Supplier<CompletionStage<Void>> finish)
                    throws Exception {
                Ending now = CALLS.getAndIncrement() == 0 ? ending : Ending.RETURNS;
                if (now.name().startsWith("LEAVES")) {
                    user.begin();
                }
                if (now == Ending.RETURNS || registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                    Effects.add(now.name());
                }
                switch (now) {
                    case THROWS, LEAVES_TRANSACTION_AND_THROWS -> throw new IllegalStateException("failed");
                    case THROWS_CHECKED -> throw new IOException("failed");
                    case THROWS_ERROR -> throw new StackOverflowError();
                    case MARKS_ROLLBACK -> registry.setRollbackOnly();
                    case COMMIT_FAILS -> registry.registerInterposedSynchronization(new Veto());
                    case NACKS -> message.nack(new IOException("not yet"));
                    case NACKS_WITHOUT_REASON -> message.nack(null);
                    case NACKS_A_COPY -> message.withPayload("copy").nack(new IOException("not yet"));
                    case NACKS_THEN_ACKS -> {
                        message.nack(new IOException("not yet"));
                        return message.ack();
                    }
                    case RETURNS_NACK -> {
                        return message.nack(new IOException("not yet"));
                    }
                    case RETURNS_FAILED_STAGE -> {
                        return CompletableFuture.failedStage(new IOException("not yet"));
                    }
                    default -> {}
                }
                return finish.get();
            }
        }

        /** Each method takes the events whose type is its name. */
        @ApplicationScoped
        public static class Consumers {
            @Inject
            Script script;

            @Incoming("calls")
            public void plainPayloadVoid(@ConsumedEvent(type = "plainPayloadVoid") String event) throws Exception {
                script.play(null);
            }

            @Incoming("calls")
            public CompletionStage<Void> plainPayloadStage(@ConsumedEvent(type = "plainPayloadStage") String event)
                    throws Exception {
                return script.play(null);
            }

            @Incoming("calls")
            public void plainMessageVoid(@ConsumedEvent(type = "plainMessageVoid") Message<String> message)
                    throws Exception {
                script.playAndAck(message);
            }

            @Incoming("calls")
            public CompletionStage<Void> plainMessageStage(
                    @ConsumedEvent(type = "plainMessageStage") Message<String> message) throws Exception {
                return script.playAndAck(message);
            }

            @Incoming("calls")
            @Transactional
            public void transactionalPayloadVoid(@ConsumedEvent(type = "transactionalPayloadVoid") String event)
                    throws Exception {
                script.play(null);
            }

            @Incoming("calls")
            @Transactional
            public CompletionStage<Void> transactionalPayloadStage(
                    @ConsumedEvent(type = "transactionalPayloadStage") String event) throws Exception {
                return script.play(null);
            }

            @Incoming("calls")
            @Transactional
            public void transactionalMessageVoid(
                    @ConsumedEvent(type = "transactionalMessageVoid") Message<String> message) throws Exception {
                script.playAndAck(message);
            }

            @Incoming("calls")
            @Transactional
            public CompletionStage<Void> transactionalMessageStage(
                    @ConsumedEvent(type = "transactionalMessageStage") Message<String> message) throws Exception {
                return script.playAndAck(message);
            }

            @Incoming("calls")
            @Acknowledgment(Acknowledgment.Strategy.POST_PROCESSING)
            public void plainAutoAckMessageVoid(
                    @ConsumedEvent(type = "plainAutoAckMessageVoid") Message<String> message) throws Exception {
                script.play(message);
            }

            @Incoming("calls")
            @Acknowledgment(Acknowledgment.Strategy.POST_PROCESSING)
            public CompletionStage<Void> plainAutoAckMessageStage(
                    @ConsumedEvent(type = "plainAutoAckMessageStage") Message<String> message) throws Exception {
                return script.play(message);
            }

            @Incoming("calls")
            @Transactional
            @Acknowledgment(Acknowledgment.Strategy.POST_PROCESSING)
            public void transactionalAutoAckMessageVoid(
                    @ConsumedEvent(type = "transactionalAutoAckMessageVoid") Message<String> message) throws Exception {
                script.play(message);
            }

            @Incoming("calls")
            @Transactional
            @Acknowledgment(Acknowledgment.Strategy.POST_PROCESSING)
            public CompletionStage<Void> transactionalAutoAckMessageStage(
                    @ConsumedEvent(type = "transactionalAutoAckMessageStage") Message<String> message)
                    throws Exception {
                return script.play(message);
            }

            @Incoming("calls")
            @Idempotent("inbox")
            public void inboxPayloadVoid(@ConsumedEvent(type = "inboxPayloadVoid") String event) throws Exception {
                script.play(null);
            }

            @Incoming("calls")
            @Idempotent("inbox")
            public CompletionStage<Void> inboxPayloadStage(@ConsumedEvent(type = "inboxPayloadStage") String event)
                    throws Exception {
                return script.play(null);
            }

            @Incoming("calls")
            @Idempotent("inbox")
            public void inboxMessageVoid(@ConsumedEvent(type = "inboxMessageVoid") Message<String> message)
                    throws Exception {
                script.play(message);
            }

            @Incoming("calls")
            @Idempotent("inbox")
            public CompletionStage<Void> inboxMessageStage(
                    @ConsumedEvent(type = "inboxMessageStage") Message<String> message) throws Exception {
                return script.play(message);
            }

            @Incoming("calls")
            @Transactional
            @Idempotent("both")
            public void transactionalInboxPayloadVoid(
                    @ConsumedEvent(type = "transactionalInboxPayloadVoid") String event) throws Exception {
                script.play(null);
            }

            @Incoming("calls")
            @Transactional
            @Idempotent("both")
            public CompletionStage<Void> transactionalInboxPayloadStage(
                    @ConsumedEvent(type = "transactionalInboxPayloadStage") String event) throws Exception {
                return script.play(null);
            }

            @Incoming("calls")
            @Transactional
            @Idempotent("both")
            public void transactionalInboxMessageVoid(
                    @ConsumedEvent(type = "transactionalInboxMessageVoid") Message<String> message) throws Exception {
                script.play(message);
            }

            @Incoming("calls")
            @Transactional
            @Idempotent("both")
            public CompletionStage<Void> transactionalInboxMessageStage(
                    @ConsumedEvent(type = "transactionalInboxMessageStage") Message<String> message) throws Exception {
                return script.play(message);
            }

            /** Not a typed consumer: a connector calls it. */
            @Incoming("payments")
            @Idempotent("connector")
            public CompletionStage<Void> fromConnector(Message<String> message) throws Exception {
                return script.play(message);
            }
        }

        @Stateless
        public static class Ejb {
            @Inject
            Script script;

            @Incoming("calls")
            public void plain(@ConsumedEvent(type = "ejbMessageVoid") Message<String> message) throws Exception {
                script.playAndAck(message);
            }

            @Incoming("calls")
            @Idempotent("ejb")
            public void once(@ConsumedEvent(type = "ejbInboxMessageVoid") Message<String> message) throws Exception {
                script.play(message);
            }
        }

        /** Is called after the others, on the same thread. */
        @ApplicationScoped
        public static class Witness {
            @Incoming("calls")
            @Idempotent("witness")
            public void on(String event, EventMetadata metadata) {
                Effects.add("witness");
            }
        }
    }

    record Veto() implements Synchronization {
        @Override
        public void beforeCompletion() {
            throw new IllegalStateException("A constraint is violated.");
        }

        @Override
        public void afterCompletion(int status) {}
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Outbox messages;

    @Inject
    App.Consumers consumers;

    static Stream<String> signatures() {
        return Stream.concat(
                Stream.of("plain", "transactional", "inbox", "transactionalInbox")
                        .flatMap(kind -> Stream.of("PayloadVoid", "PayloadStage", "MessageVoid", "MessageStage")
                                .map(kind::concat)),
                Stream.of(
                        "plainAutoAckMessageVoid",
                        "plainAutoAckMessageStage",
                        "transactionalAutoAckMessageVoid",
                        "transactionalAutoAckMessageStage",
                        "ejbMessageVoid",
                        "ejbInboxMessageVoid"));
    }

    static boolean canEnd(String signature, Ending ending) {
        boolean plain = signature.startsWith("plain");
        return switch (ending) {
            case RETURNS, THROWS, THROWS_CHECKED, THROWS_ERROR -> true;
            case MARKS_ROLLBACK, COMMIT_FAILS -> !plain;
            case LEAVES_TRANSACTION, LEAVES_TRANSACTION_AND_THROWS -> plain;
            case RETURNS_FAILED_STAGE -> signature.endsWith("Stage");
            default -> signature.contains("Message");
        };
    }

    /** One deployment serves all signatures, since starting one takes longer than they do. */
    @ParameterizedTest
    @EnumSource(Ending.class)
    void theEventTakesEffectOnce(Ending how) {
        Effects.create();
        Map<String, List<String>> effects = new TreeMap<>();
        signatures().filter(signature -> canEnd(signature, how)).forEach(signature -> {
            begin(how);
            outbox.inTransaction(() -> messages.append(OutboxMessage.about("call", signature)
                    .type(signature)
                    .channel("calls")
                    .json("{}")
                    .build()));
            Throwable failure = catchThrowable(outbox::relay);
            outbox.relay();
            assertThat(failure == null).as(signature).isEqualTo(how == Ending.RETURNS);
            effects.put(signature, Effects.strings("SELECT name FROM effect ORDER BY name"));
        });
        if (canEnd("inboxMessageStage", how)) {
            begin(how);
            assertThat(deliverAsAConnector())
                    .isEqualTo(how == Ending.RETURNS ? List.of("ack", "ack") : List.of("nack", "ack"));
            assertThat(Effects.all()).containsExactly("RETURNS");
        }

        assertThat(effects)
                .isNotEmpty()
                .allSatisfy((signature, rows) -> assertThat(rows).as(signature).containsExactly("RETURNS", "witness"));
        assertThat(outbox.pending()).isEmpty();
        assertThat(outbox.quarantined()).isEmpty();
    }

    private static void begin(Ending how) {
        ending = how;
        CALLS.set(0);
        Effects.update("DELETE FROM effect");
    }

    private List<String> deliverAsAConnector() {
        List<String> responses = new ArrayList<>();
        EventMetadata metadata = EventMetadata.of(Map.of("id", "1", "type", "paid"), Map.of());
        Message<String> message = new Message<>() {
            @Override
            public String getPayload() {
                return "{}";
            }

            @Override
            public Supplier<CompletionStage<Void>> getAck() {
                return () -> respond("ack");
            }

            @Override
            public Function<Throwable, CompletionStage<Void>> getNack() {
                return reason -> respond("nack");
            }

            private CompletionStage<Void> respond(String response) {
                responses.add(response);
                return CompletableFuture.completedStage(null);
            }

            @Override
            public <C> C unwrap(Class<C> type) {
                return type.cast(metadata);
            }
        };
        for (int delivery = 0; delivery < 2; delivery++) {
            assertThat(catchThrowable(() -> consumers.fromConnector(message))).isNull();
        }
        return responses;
    }
}
