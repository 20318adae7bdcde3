package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.eeoutbox.internal.connector.Assignment;

/**
 * One Kafka consumer, from joining its group to leaving it. It never runs a subscriber's code, so it keeps polling however long
 * a call takes, and pauses the partitions that are full. Confined to the polling thread.
 */
final class GroupMember implements ConsumerRebalanceListener, AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);

    /** Acks do not end a poll, so this is how long a partition stays paused needlessly. */
    private static final Duration POLL_WHILE_FULL = Duration.ofMillis(20);

    private static final Duration CLOSE = Duration.ofSeconds(2);
    private static final long RUNNING_CALLS_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long REREAD_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MEASURE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long MEASURE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ReceiverSettings settings;
    private final Partitions partitions;
    private final ReceiverState state;
    private final Messages messages;
    private final Consumer<byte[], byte[]> consumer;
    private final Commits commits;
    private final Map<TopicPartition, Long> pausedUntil = new HashMap<>();
    private boolean joined;
    private long measureAt = System.nanoTime();

    GroupMember(ReceiverSettings settings, Partitions partitions, ReceiverState state, Messages messages) {
        this.settings = settings;
        this.partitions = partitions;
        this.state = state;
        this.messages = messages;
        this.consumer = new KafkaConsumer<>(settings.properties());
        this.commits = new Commits(consumer, settings);
    }

    void subscribe() {
        settings.pattern()
                .ifPresentOrElse(
                        pattern -> consumer.subscribe(pattern, this),
                        () -> consumer.subscribe(settings.topics(), this));
    }

    /** Polls once. After an exception the member can only be closed. */
    void step() {
        partitions.all().stream().filter(each -> each.assignment().isRevoked()).forEach(this::rewind);
        Set<TopicPartition> full = partitions.full();
        pauseOnly(commits.holdsLease() ? full : partitions.ids());
        take(consumer.poll(full.isEmpty() ? POLL : POLL_WHILE_FULL));
        if (System.nanoTime() - measureAt >= 0) {
            measure();
            measureAt = System.nanoTime() + MEASURE_INTERVAL_NANOS;
        }
        commits.commitIfDue(partitions).forEach(this::startOver);
        if (joined && (!commits.isOverdue() || partitions.ids().isEmpty())) {
            state.working();
        } else if (commits.isOverdue()) {
            state.unreachable(commits.failure());
        }
    }

    /** A nack or an expired lease revokes an assignment while the group leaves the partition here. */
    private void rewind(Partition revoked) {
        Partition next = revoked.rewound(new Assignment(commits::holdsLease));
        partitions.put(next);
        next.committable().ifPresent(offset -> readAgain(next.id(), offset));
        messages.purge();
    }

    /** All records of a topic with the deleted one's name are new, whatever {@code auto.offset.reset} says. */
    private void startOver(TopicPartition id) {
        KafkaLog.TOPIC_DELETED.log(settings.channel(), id);
        revoke(List.of(id));
        partitions.put(new Partition(id, new Assignment(commits::holdsLease)));
        consumer.seekToBeginning(List.of(id));
    }

    private void readAgain(TopicPartition id, long offset) {
        consumer.seek(id, offset);
        pausedUntil.put(id, System.nanoTime() + REREAD_PAUSE_NANOS);
    }

    private void pauseOnly(Set<TopicPartition> ids) {
        pausedUntil.values().removeIf(until -> System.nanoTime() - until >= 0);
        Set<TopicPartition> wanted = new HashSet<>(ids);
        wanted.addAll(pausedUntil.keySet());
        Set<TopicPartition> surplus = new HashSet<>(consumer.paused());
        surplus.retainAll(partitions.ids()); // The client may still list a revoked one.
        if (!surplus.equals(wanted)) {
            surplus.removeAll(wanted);
            consumer.resume(surplus);
            consumer.pause(wanted);
        }
    }

    /** Compressed records can be far larger than their fetch, so the rest of such a poll is fetched again later. */
    private void take(ConsumerRecords<byte[], byte[]> records) {
        long taken = 0;
        for (TopicPartition id : records.partitions()) {
            Partition partition = partitions.get(id);
            for (ConsumerRecord<byte[], byte[]> record : records.records(id)) {
                if (partition == null || taken >= Partitions.POLL_BYTES) {
                    consumer.seek(id, record.offset());
                    break;
                }
                long bytes = Partitions.bytesOf(record);
                taken += bytes;
                if (!messages.accept(record, partition, bytes)) {
                    readAgain(id, record.offset());
                    break;
                }
            }
        }
    }

    /** Asks the brokers for the ends, since the client learns nothing about a paused partition. */
    private void measure() {
        long deadline = System.nanoTime() + MEASURE_TIMEOUT_NANOS;
        List<Partition> owned = partitions.all();
        owned.forEach(each -> unlessUnavailable(() -> each.positionIs(consumer.position(each.id(), until(deadline)))));
        unlessUnavailable(() -> {
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions.ids(), until(deadline));
            owned.forEach(each -> each.endIs(ends.getOrDefault(each.id(), 0L)));
            commits.brokersResponded();
        });
    }

    private static Duration until(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    private static void unlessUnavailable(Runnable request) {
        try {
            request.run();
        } catch (RetriableException e) {
            // The old value stays. Commits show whether Kafka is reachable.
        }
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> ids) {
        commits.joined(ids);
        ids.forEach(id -> partitions.put(new Partition(id, new Assignment(commits::holdsLease))));
        if (!joined || !ids.isEmpty()) {
            state.assigned();
            measureAt = System.nanoTime() + MEASURE_TIMEOUT_NANOS;
        }
        joined = true;
    }

    /** The next owner starts only after this returns, so the running calls do not overlap with its own. */
    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> ids) {
        List<Partition> revoked = revoke(ids);
        long deadline = System.nanoTime()
                + Math.min(
                        RUNNING_CALLS_NANOS,
                        settings.millis("max.poll.interval.ms").toNanos() / 2);
        List<TopicPartition> busy = revoked.stream()
                .filter(each -> !each.assignment().awaitCalls(deadline))
                .map(Partition::id)
                .toList();
        if (!busy.isEmpty()) {
            KafkaLog.STILL_RUNNING.log(settings.channel(), busy);
        }
        commits.commitLast(revoked);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> ids) {
        revoke(ids);
        joined = false;
    }

    private List<Partition> revoke(Collection<TopicPartition> ids) {
        List<Partition> revoked = partitions.remove(ids);
        revoked.forEach(each -> each.assignment().revoke());
        pausedUntil.keySet().removeAll(Set.copyOf(ids));
        messages.purge();
        return revoked;
    }

    @Override
    @SuppressWarnings("deprecation") // Its replacement is missing in kafka-clients 3.9, which WildFly has.
    public void close() {
        try {
            onPartitionsRevoked(partitions.ids());
        } finally {
            consumer.close(CLOSE);
        }
    }
}
