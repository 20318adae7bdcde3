package org.eeoutbox.relay.kafka;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/** Classifies the producer's exceptions. Errors of a batch, a topic or the node's clock are never the event's. */
final class KafkaFailures {

    private static final List<Class<?>> OF_CHANNEL = List.of(
            RetriableException.class,
            AuthenticationException.class,
            AuthorizationException.class,
            ConfigException.class,
            InterruptException.class,
            InvalidProducerEpochException.class,
            InvalidTimestampException.class,
            InvalidTopicException.class,
            OutOfOrderSequenceException.class,
            PolicyViolationException.class,
            ProducerFencedException.class,
            RecordBatchTooLargeException.class,
            UnsupportedCompressionTypeException.class,
            UnsupportedForMessageFormatException.class,
            UnsupportedVersionException.class);

    private KafkaFailures() {}

    static Optional<Trouble> classify(Throwable failure) {
        if (failure instanceof RecordTooLargeException) {
            return Optional.of(Trouble.PERMANENT);
        }
        if (failure instanceof OutboxPayloadException) {
            return Optional.of(Trouble.EVENT); // From the channel's serializer.
        }
        // When a batch fails validation, only the text distinguishes bad timestamps, bad records and their neighbours.
        String text = String.valueOf(failure.getMessage());
        if (failure instanceof InvalidRecordException) {
            return Optional.of(text.startsWith("Timestamp ") ? Trouble.CHANNEL : Trouble.UNKNOWN);
        }
        boolean neighbour = failure instanceof KafkaException && text.contains("because it was part of a batch");
        return neighbour || OF_CHANNEL.stream().anyMatch(type -> type.isInstance(failure))
                ? Optional.of(Trouble.CHANNEL)
                : Optional.empty();
    }

    /** For a channel with several topics. A missing one is a timeout that has the broker's response as its cause. */
    static Optional<Trouble> classifyPerTopic(Throwable failure) {
        Throwable cause = failure instanceof TimeoutException ? failure.getCause() : failure;
        if (cause instanceof InvalidTopicException) {
            return Optional.of(Trouble.PERMANENT); // The event's own types have made the name.
        }
        return cause instanceof UnknownTopicOrPartitionException || cause instanceof TopicAuthorizationException
                ? Optional.of(Trouble.DESTINATION)
                : classify(failure);
    }

    /**
     * SmallRye caches a failure to create the producer, as for an unresolved host. And an idempotent producer whose first
     * login failed never sends again (KAFKA-20237); timeouts may be the only sign of that.
     */
    static boolean mayBreakNewProducer(Throwable failure) {
        return failure instanceof ConfigException
                || failure instanceof AuthenticationException
                || failure instanceof RetriableException;
    }
}
