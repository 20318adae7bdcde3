package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.io.EOFException;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class BrokerFailuresTest {

    private static final OutboxEvent ANY = null;
    private static final BrokerFailures KAFKA = new BrokerFailures(Configured.bound());
    private static final BrokerFailures AMQP =
            new BrokerFailures(Configured.bound("mp.messaging.outgoing.orders.connector", "smallrye-amqp"));

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(new RecordTooLargeException("2 MB"), Trouble.PERMANENT),
                Arguments.of(new SerializationException("no"), Trouble.UNKNOWN),
                Arguments.of(new TimeoutException("expiring records"), Trouble.CHANNEL),
                Arguments.of(new NotEnoughReplicasException("1 of 2"), Trouble.CHANNEL),
                Arguments.of(new UnknownTopicOrPartitionException("orders"), Trouble.CHANNEL),
                Arguments.of(new TopicAuthorizationException("orders"), Trouble.CHANNEL),
                Arguments.of(new SaslAuthenticationException("who?"), Trouble.CHANNEL),
                Arguments.of(new InvalidTopicException("or ders"), Trouble.CHANNEL),
                Arguments.of(new OutOfOrderSequenceException("7"), Trouble.CHANNEL),
                Arguments.of(new ConnectException("refused"), Trouble.CHANNEL),
                Arguments.of(new CancelledChannelException("orders"), Trouble.CHANNEL),
                Arguments.of(new CompletionException(new RecordTooLargeException("2 MB")), Trouble.PERMANENT),
                Arguments.of(new IllegalStateException("lost", new EOFException()), Trouble.CHANNEL),
                Arguments.of(rejected("Error{condition=failed, description='no such messages'}"), Trouble.UNKNOWN),
                Arguments.of(rejected("Error{condition=failed, description='AMQ149005: Message'}"), Trouble.PERMANENT),
                Arguments.of(rejected("Error{condition=failed, description='AMQ149000: I/O'}"), Trouble.UNKNOWN),
                Arguments.of(rejected("Error{condition=amqp:precondition-failed}"), Trouble.UNKNOWN),
                Arguments.of(rejected("Error{condition=amqp:resource-locked}"), Trouble.UNKNOWN),
                Arguments.of(rejected("Error{condition=x, description='amqp:decode-error'}"), Trouble.UNKNOWN),
                Arguments.of(rejected("Error{condition=amqp:decode-error}"), Trouble.PERMANENT),
                Arguments.of(rejected("Error{condition=amqp:link:message-size-exceeded}"), Trouble.PERMANENT),
                Arguments.of(rejected("Error{condition=amqp:resource-limit-exceeded}"), Trouble.CHANNEL),
                Arguments.of(rejected("Error{condition=amqp:unauthorized-access}"), Trouble.CHANNEL),
                Arguments.of(rejected("Error{condition=amqp:internal-error}"), Trouble.UNKNOWN),
                Arguments.of(rejected("null"), Trouble.UNKNOWN),
                Arguments.of(new InvalidRecordException("does not match the schema"), Trouble.UNKNOWN),
                Arguments.of(new InvalidRecordException("Timestamp 9 of message with offset 0"), Trouble.CHANNEL),
                Arguments.of(new InvalidTimestampException("out of range"), Trouble.CHANNEL),
                Arguments.of(
                        new KafkaException("Failed to append record because it was part of a batch which had"),
                        Trouble.CHANNEL),
                Arguments.of(new RecordBatchTooLargeException("above segment.bytes"), Trouble.CHANNEL),
                Arguments.of(new UnsupportedForMessageFormatException("old topic"), Trouble.CHANNEL),
                Arguments.of(new KafkaException("something"), Trouble.UNKNOWN),
                Arguments.of(new IllegalArgumentException("what?"), Trouble.UNKNOWN));
    }

    /** As Vert.x says it, in a class that has no name of its own for this. */
    private static Throwable rejected(String condition) {
        return Future.failedFuture("message rejected (REJECTED): " + condition).cause();
    }

    @ParameterizedTest
    @MethodSource("failures")
    void knowsWhoseFaultABrokersExceptionIs(Throwable cause, Trouble expected) {
        BrokerFailures broker = cause.getClass().getName().startsWith("io.vertx.") ? AMQP : KAFKA;
        assertThat(broker.classify(List.of(), ANY, cause)).isEqualTo(expected);
    }

    @Test
    void aQueueThatIsDownPostponesOnlyTheEventsForItsAddress() {
        BrokerFailures routed = new BrokerFailures(Configured.bound(
                "mp.messaging.outgoing.orders.connector",
                "smallrye-amqp",
                "mp.messaging.outgoing.orders.use-anonymous-sender",
                "true",
                "mp.messaging.outgoing.orders.destination-template",
                "/queues/{aggregateType}"));

        assertThat(routed.classify(List.of(), ANY, rejected("Error{condition=amqp:precondition-failed}")))
                .isEqualTo(Trouble.DESTINATION);
    }

    @Test
    void asksTheApplicationFirst() {
        FailureClassifier own =
                (event, cause) -> cause instanceof IllegalArgumentException ? Trouble.PERMANENT : Trouble.UNKNOWN;
        FailureClassifier both = (event, cause) -> KAFKA.classify(List.of(own), event, cause);
        assertThat(both.classify(ANY, new IllegalArgumentException())).isEqualTo(Trouble.PERMANENT);
        assertThat(both.classify(ANY, new RecordTooLargeException())).isEqualTo(Trouble.PERMANENT);
        assertThat(both.classify(ANY, new IllegalStateException())).isEqualTo(Trouble.UNKNOWN);
    }

    /** "Retries exhausted", says SmallRye. */
    @Test
    void findsWhatTheBrokerHasSaidInWhatTheConnectorSays() {
        Exception refusal = new TopicAuthorizationException("orders");
        assertThat(KAFKA.unwrap(new IllegalStateException("retries", refusal))).isSameAs(refusal);
        Exception unknown = new IllegalStateException("what?", new IllegalStateException("why?"));
        assertThat(KAFKA.unwrap(unknown)).isSameAs(unknown);
    }

    @Test
    void keepsAnUnknownCauseBehindTheConnectorsRetries() {
        Exception cause = new KafkaException("something new");
        assertThat(KAFKA.unwrap(new IllegalStateException("Retries exhausted : 3 attempts", cause)))
                .isSameAs(cause);
    }

    @Test
    void aCircleOfCausesEnds() {
        Exception first = new IllegalStateException("first");
        first.initCause(new IllegalStateException("second", first));
        assertThat(KAFKA.classify(List.of(), ANY, first)).isEqualTo(Trouble.UNKNOWN);
    }
}
