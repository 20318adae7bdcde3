package org.eeoutbox.kafka;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.eeoutbox.internal.connector.ReceiverStatus.Condition;
import org.eeoutbox.internal.connector.ReceiverStatus.State;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.LogLimiter;
import org.jspecify.annotations.Nullable;

/** Reports how one channel's consumer is doing, to the log and to health checks. Thread-safe. */
final class ReceiverState {

    private record Blockage(long offset, String reason) {}

    private final ReceiverSettings settings;
    private final Partitions partitions;
    private final Receivers receivers;
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);
    private final Map<TopicPartition, Blockage> blockages = new ConcurrentHashMap<>();
    private volatile @Nullable State problem;
    private volatile boolean joined;

    ReceiverState(ReceiverSettings settings, Partitions partitions, Receivers receivers) {
        this.settings = settings;
        this.partitions = partitions;
        this.receivers = receivers;
    }

    /** Lasts until the record is finished, or the partition has moved. */
    void blocked(TopicPartition id, long offset, String reason) {
        blockages.put(id, new Blockage(offset, reason));
    }

    private Optional<State> blockage() {
        blockages.entrySet().removeIf(each -> {
            Partition partition = partitions.get(each.getKey());
            return partition == null
                    || partition.committable().orElse(0) > each.getValue().offset();
        });
        return blockages.entrySet().stream()
                .findFirst()
                .map(each -> new State(
                        settings.channel(),
                        Condition.FAILING,
                        "The partition " + each.getKey() + " is blocked at offset "
                                + each.getValue().offset() + ", because the record "
                                + each.getValue().reason() + ". The log has the cause."));
    }

    State current() {
        int count = partitions.ids().size();
        String text =
                joined ? "consumes " + count + (count == 1 ? " partition" : " partitions") : "is joining its group";
        return Optional.ofNullable(problem)
                .or(this::blockage)
                .orElseGet(() -> new State(settings.channel(), Condition.WORKING, text));
    }

    void assigned() {
        joined = true;
        List<String> names =
                partitions.ids().stream().map(TopicPartition::toString).sorted().toList();
        KafkaLog.ASSIGNED.log(settings.channel(), settings.group(), names);
        partitions.ids().forEach(id -> receivers.found(settings.channel(), id.topic(), id.partition(), () -> lag(id)));
    }

    private double lag(TopicPartition id) {
        Partition partition = partitions.get(id);
        return partition == null ? Double.NaN : partition.lag();
    }

    void working() {
        if (problem != null) {
            problem = null;
            KafkaLog.RECOVERED.limited(limiter, "", null, settings.channel());
        }
    }

    /** The cause is that of the last commit, if any. */
    void unreachable(@Nullable Throwable cause) {
        failing(
                "unreachable",
                "The coordinator of the group '" + settings.group() + "' does not respond, or the group is still"
                        + " rebalancing, as it does for up to 'session.timeout.ms' after a member has crashed. If this"
                        + " lasts, check the brokers, 'bootstrap.servers' and 'security.protocol'."
                        + (cause == null ? "" : " The last commit failed with " + cause),
                null);
    }

    /** The consumer has been closed, and another will be created. */
    void failed(Throwable failure) {
        joined = false;
        Throwable cause = failure.getClass() == KafkaException.class
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        if (Causes.of(failure)
                .anyMatch(each -> String.valueOf(each.getMessage()).contains("JAAS config"))) {
            // The client's message can quote a part of the password.
            failing("login", "'sasl.jaas.config' is malformed. Check its quotes and its final semicolon.", null);
        } else if (cause instanceof AuthenticationException) {
            failing("login", "The login failed. Check the channel's 'sasl.*' and 'ssl.*' attributes. " + cause, null);
        } else if (cause instanceof AuthorizationException) {
            failing("rights", "Its user needs the right to read the topics and the group. " + cause, null);
        } else {
            failing(cause.getClass().getName(), cause.toString(), failure);
        }
    }

    private void failing(String kind, String text, @Nullable Throwable cause) {
        problem = new State(settings.channel(), Condition.FAILING, text);
        KafkaLog.FAILING.limited(limiter, kind, cause, settings.channel(), text);
    }

    /** The JVM does not try again to link or initialize a class. */
    void died(LinkageError cause) {
        String text = "A class cannot be loaded (" + cause
                + "). Restart the application; if that does not help, add the" + " missing library.";
        problem = new State(settings.channel(), Condition.DEAD, text);
        KafkaLog.DEAD.log(cause, settings.channel(), text);
    }
}
