package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.eeoutbox.internal.log.Causes;
import org.jspecify.annotations.Nullable;

/**
 * Asks the brokers about a channel's topics, without blocking. The consumer cannot do that: it reveals no topic ids, polls
 * nothing both from an empty and from an unreachable partition, and its {@code endOffsets} waits behind open fetches and fails
 * for all partitions if it does for one. An admin client needs only the right to describe the topics, which the right to read
 * them implies. Confined to the polling thread.
 */
final class Surveys implements AutoCloseable {

    static final String OFFSETS_TOPIC = "__consumer_offsets";

    private static final int TIMEOUT_MILLIS = 4_000;
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long INTERVAL_WHILE_INCOMPLETE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A new client resolves the bootstrap servers and reads the secrets again. */
    private static final long REPLACE_AFTER_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final Duration CLOSE = Duration.ofMillis(100);

    private final ReceiverSettings settings;
    private final LongSupplier clock;
    private @Nullable Admin admin;
    private @Nullable CompletableFuture<Survey> running;
    private long usableAt;
    private long dueAt;
    private boolean hurried;

    Surveys(ReceiverSettings settings, LongSupplier clock) {
        this.settings = settings;
        this.clock = clock;
        this.dueAt = clock.getAsLong();
    }

    /** Has the next survey begin as soon as none is running. */
    void hurry() {
        hurried = true;
    }

    /** Returns each finished survey once, and begins one when it is due. */
    Optional<Survey> poll(OwnedPartitions owned) {
        long now = clock.getAsLong();
        if (running == null && (hurried || now - dueAt >= 0)) {
            hurried = false;
            running = begin(now, owned.ids());
        }
        if (running == null || !running.isDone()) {
            return Optional.empty();
        }
        Survey survey = running.join();
        running = null;
        boolean complete = survey.failure() == null
                && survey.missing().isEmpty()
                && survey.ends().keySet().containsAll(owned.ids());
        dueAt = complete ? survey.startedAt() + INTERVAL_NANOS : now + INTERVAL_WHILE_INCOMPLETE_NANOS;
        if (survey.failure() == null) {
            usableAt = now;
        } else if (now - usableAt > REPLACE_AFTER_NANOS) {
            close();
        }
        return Optional.of(survey);
    }

    /**
     * Asks whether the topic is missing whose leaders coordinate the groups. The answer comes on another thread, and is false if this
     * user may not describe that topic.
     */
    void askWhetherOffsetsTopicIsMissing(Consumer<Boolean> answer) {
        if (admin != null) {
            whenAll(
                    admin.describeTopics(List.of(OFFSETS_TOPIC), new DescribeTopicsOptions().timeoutMs(TIMEOUT_MILLIS))
                            .topicNameValues(),
                    (name, found) -> answer.accept(false),
                    (name, cause) -> answer.accept(cause instanceof UnknownTopicOrPartitionException));
        }
    }

    private CompletableFuture<Survey> begin(long now, Set<TopicPartition> owned) {
        try {
            if (admin == null) {
                admin = Admin.create(properties());
                usableAt = now;
            }
            Admin client = admin;
            return names(client)
                    .thenCompose(names -> describe(client, names, now))
                    .thenCompose(survey -> measure(client, survey, owned))
                    .exceptionally(
                            failure -> Survey.failed(now, Causes.of(failure).reduce(failure, (a, b) -> b)))
                    .toCompletableFuture();
        } catch (RuntimeException e) {
            return CompletableFuture.completedFuture(Survey.failed(now, e));
        }
    }

    /** The consumer's connection, with the properties of its plug-ins. */
    private Map<String, Object> properties() {
        Map<String, Object> properties = new HashMap<>(settings.properties());
        Set<String> known = AdminClientConfig.configNames();
        properties.keySet().removeIf(name -> ConsumerConfig.configNames().contains(name) && !known.contains(name));
        // Before it describes topics, kafka-clients 3.9 lists the brokers with its default timeout of a minute.
        properties.put("default.api.timeout.ms", "10000");
        properties.put("request.timeout.ms", "10000");
        properties.put("client.id", properties.get("client.id") + "-admin");
        properties.put("enable.metrics.push", "false");
        // It would bootstrap again in a busy loop while no broker is up.
        properties.put("metadata.recovery.strategy", "none");
        properties.putIfAbsent("reconnect.backoff.max.ms", "3000");
        return properties;
    }

    private CompletionStage<List<String>> names(Admin client) {
        return settings.pattern()
                .map(pattern -> client.listTopics(new ListTopicsOptions()
                                .listInternal(!settings.flag("exclude.internal.topics", true))
                                .timeoutMs(TIMEOUT_MILLIS))
                        .names()
                        .toCompletionStage()
                        .thenApply(all ->
                                all.stream().filter(pattern.asMatchPredicate()).toList()))
                .orElseGet(() -> CompletableFuture.completedFuture(settings.topics()));
    }

    private CompletionStage<Survey> describe(Admin client, List<String> names, long startedAt) {
        Map<String, Survey.Topic> topics = new ConcurrentHashMap<>();
        Set<String> missing = ConcurrentHashMap.newKeySet();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        var answers = client.describeTopics(names, new DescribeTopicsOptions().timeoutMs(TIMEOUT_MILLIS))
                .topicNameValues();
        return whenAll(answers, (name, found) -> topics.put(name, topic(found)), (name, cause) -> {
                    if (!(cause instanceof UnknownTopicOrPartitionException)) {
                        failure.set(cause);
                    } else if (settings.pattern().isEmpty()) {
                        missing.add(name);
                    }
                })
                .thenApply(done -> new Survey(startedAt, topics, missing, Map.of(), failure.get()));
    }

    private static Survey.Topic topic(TopicDescription found) {
        Map<Integer, String> leaders = new HashMap<>();
        found.partitions().stream()
                .filter(each -> each.leader() != null && !each.leader().isEmpty())
                .forEach(each -> leaders.put(
                        each.partition(),
                        each.leader().host() + ":" + each.leader().port()));
        return new Survey.Topic(
                Objects.requireNonNullElse(found.topicId(), Uuid.ZERO_UUID),
                found.partitions().size(),
                leaders);
    }

    private CompletionStage<Survey> measure(Admin client, Survey survey, Collection<TopicPartition> owned) {
        Map<TopicPartition, OffsetSpec> wanted = owned.stream()
                .filter(id -> survey.leader(id) != null)
                .collect(Collectors.toMap(id -> id, id -> OffsetSpec.latest()));
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(survey);
        }
        IsolationLevel isolation =
                IsolationLevel.valueOf(settings.resolved("isolation.level").toUpperCase(Locale.ROOT));
        ListOffsetsResult result =
                client.listOffsets(wanted, new ListOffsetsOptions(isolation).timeoutMs(TIMEOUT_MILLIS));
        var answers = wanted.keySet().stream().collect(Collectors.toMap(id -> id, result::partitionResult));
        Map<TopicPartition, Long> ends = new ConcurrentHashMap<>();
        return whenAll(answers, (id, end) -> ends.put(id, end.offset()), (id, cause) -> {})
                .thenApply(done -> survey.withEnds(ends));
    }

    /** Unlike {@code KafkaFuture.allOf}, it keeps the other answers if one fails. */
    private static <K, V> CompletionStage<Void> whenAll(
            Map<K, KafkaFuture<V>> answers, BiConsumer<K, V> answered, BiConsumer<K, Throwable> failed) {
        return CompletableFuture.allOf(answers.entrySet().stream()
                .map(each -> each.getValue().toCompletionStage().handle((value, failure) -> {
                    if (failure == null) {
                        answered.accept(each.getKey(), value);
                    } else {
                        failed.accept(each.getKey(), failure);
                    }
                    return each.getKey();
                }))
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close(CLOSE);
            admin = null;
        }
    }
}
