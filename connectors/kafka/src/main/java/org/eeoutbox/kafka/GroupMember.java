package org.eeoutbox.kafka;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.StatusReporter;
import org.eeoutbox.internal.payload.HeapLimit;
import org.eeoutbox.internal.support.BrokerReceiver;
import org.eeoutbox.internal.support.MemoryFailures;

/**
 * One Kafka consumer, from joining its group to leaving it. It never runs a subscriber's code, so it keeps polling however long
 * a call takes, and pauses the partitions that are full. A channel without a group takes all partitions. Confined to the
 * polling thread.
 *
 * <p>A node that is cut off for {@code session.timeout.ms} begins no further call, since it may have lost its partitions. With
 * {@code group.protocol=consumer} the broker sets that timeout, and the connector assumes 45 seconds.
 *
 * <p>If two nodes have the same {@code group.instance.id}, the older one stops consuming until a restart. With
 * {@code group.protocol=consumer}, the newer one is refused instead, and keeps trying.
 */
final class GroupMember implements ConsumerRebalanceListener, BrokerReceiver.Client {

    private static final Duration POLL = Duration.ofMillis(100);

    /** Acks do not end a poll, so this is how long a partition stays paused needlessly. */
    private static final Duration POLL_WHILE_FULL = Duration.ofMillis(20);

    private static final Duration CREATE_TOPIC = Duration.ofSeconds(1);
    private static final Duration CLOSE = Duration.ofSeconds(2);
    private static final long RUNNING_CALLS_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long REREAD_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SLOW_JOIN_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final long REVIEW_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Only that method gives the leader epoch of a transaction marker, and kafka-clients 3.9 lacks it. */
    private static final boolean HAS_NEXT_OFFSETS = Stream.of(ConsumerRecords.class.getMethods())
            .anyMatch(method -> method.getName().equals("nextOffsets"));

    private final Consumer<byte[], byte[]> consumer;
    private final ReceiverSettings settings;
    private final OwnedPartitions partitions;
    private final ReceiverState state;
    private final Messages messages;
    private final Runnable wake;
    private final Commits commits;
    private final Positions positions;
    private final Surveys surveys;
    private final StatusReporter status;
    private final GroupPartitions groupPartitions;
    private final Map<TopicPartition, Long> pausedUntil = new HashMap<>();
    private Set<TopicPartition> inDoubt = Set.of();
    private boolean subscribed;
    private boolean joined;
    private long reviewAt = System.nanoTime();

    /** The last argument is run when records have been queued. */
    GroupMember(
            Consumer<byte[], byte[]> consumer,
            Positions.Channel channel,
            ReceiverState state,
            Messages messages,
            Runnable wake) {
        this.consumer = consumer;
        this.settings = channel.settings();
        this.partitions = channel.partitions();
        this.status = channel.status();
        this.state = state;
        this.groupPartitions = new GroupPartitions(settings.hasClassicProtocol());
        this.messages = messages;
        this.wake = wake;
        this.commits = new Commits(consumer, settings, System::nanoTime);
        this.positions = new Positions(consumer, channel, System::nanoTime, InstantSource.system());
        this.surveys = new Surveys(settings, System::nanoTime);
    }

    @Override
    public void fetch() throws InterruptedException {
        if (settings.group().isPresent()) {
            subscribeOnce();
        } else if (partitions.ids().isEmpty()) {
            Thread.sleep(POLL.toMillis()); // A consumer without partitions or a subscription refuses to poll.
            return;
        }
        partitions.all().stream().filter(each -> each.assignment().isRevoked()).forEach(this::rewind);
        Set<TopicPartition> full = partitions.full();
        pauseOnly(commits.holdsLease() ? full : partitions.ids());
        try {
            take(consumer.poll(full.isEmpty() ? POLL : POLL_WHILE_FULL));
        } catch (InvalidOffsetException e) {
            positions.reset(e);
        } catch (RuntimeException | OutOfMemoryError e) {
            if (MemoryFailures.isOne(e)) {
                state.hugeRecords()
                        .pollFailed(requireNonNull(HeapLimit.exceeded(e).getMessage()));
            }
            throw e; // The consumer may have passed records that it has not returned.
        }
    }

    private void subscribeOnce() {
        if (!subscribed) {
            subscribed = true;
            settings.pattern()
                    .ifPresentOrElse(
                            pattern -> consumer.subscribe(pattern, this),
                            () -> consumer.subscribe(settings.topics(), this));
        }
    }

    @Override
    public boolean settle() {
        // A busy channel polls thousands of times a second.
        if (System.nanoTime() - reviewAt >= 0) {
            review();
            reviewAt = System.nanoTime() + REVIEW_NANOS;
        }
        commits.commitIfDue(partitions);
        return true;
    }

    private void review() {
        Set<TopicPartition> doubted = partitions.inDoubt();
        if (!inDoubt.containsAll(doubted)) {
            surveys.hurry();
        }
        inDoubt = doubted;
        surveys.poll(partitions).ifPresent(this::apply);
        positions.update();
        state.report(joined, commits);
    }

    private void apply(Survey survey) {
        positions.apply(survey).forEach(this::startOver);
        state.surveyed(survey);
        if (settings.group().isPresent()) {
            status.groupPartitions(groupPartitions.after(survey));
        } else if (survey.failure() == null) {
            takeAllPartitions(survey);
        }
        if (!joined) {
            investigateJoin(survey);
        }
    }

    /** Collects the facts for the status, in case this consumer never joins its group. */
    private void investigateJoin(Survey survey) {
        if (survey.failure() instanceof RetriableException && !state.hasReachedBroker()) {
            state.advertised(AdvertisedAddresses.find(consumer, settings));
        } else if (survey.failure() == null && survey.beganAfter(commits.provenAt() + SLOW_JOIN_NANOS)) {
            surveys.askWhetherOffsetsTopicIsMissing(state::offsetsTopicMissing);
        }
    }

    private void takeAllPartitions(Survey survey) {
        Set<TopicPartition> all = new HashSet<>();
        survey.topics()
                .forEach((name, topic) -> IntStream.range(0, topic.partitions())
                        .forEach(number -> all.add(new TopicPartition(name, number))));
        Set<TopicPartition> owned = partitions.ids();
        if (!all.equals(owned)) {
            revoke(owned.stream().filter(id -> !all.contains(id)).toList());
            consumer.assign(all);
            onPartitionsAssigned(all.stream().filter(id -> !owned.contains(id)).toList());
        }
        joined = true;
        try {
            // Like a subscription, this creates a topic if the broker and 'allow.auto.create.topics' allow it.
            survey.missing().forEach(name -> consumer.partitionsFor(name, CREATE_TOPIC));
        } catch (RetriableException e) {
            // The next survey shows what has become of it.
        }
    }

    /** A nack or an expired lease revokes an assignment while the group leaves the partition here. */
    private void rewind(Partition revoked) {
        Partition next = revoked.rewound(new Assignment(commits::holdsLease));
        partitions.put(next);
        next.committable().ifPresent(offset -> {
            positions.forget(next.id());
            readAgain(next.id(), offset);
        });
        messages.purge();
    }

    private void startOver(TopicPartition id) {
        revoke(List.of(id));
        own(List.of(id));
        consumer.seekToBeginning(List.of(id));
    }

    private void own(Collection<TopicPartition> ids) {
        long now = System.nanoTime();
        ids.forEach(id -> partitions.put(new Partition(id, new Assignment(commits::holdsLease), now)));
        groupPartitions.assigned(now);
        state.partitionsChanged();
        surveys.hurry();
    }

    private void readAgain(TopicPartition id, long offset) {
        consumer.seek(id, offset);
        pausedUntil.put(id, System.nanoTime() + REREAD_PAUSE_NANOS);
    }

    private void pauseOnly(Set<TopicPartition> ids) {
        pausedUntil.values().removeIf(until -> System.nanoTime() - until >= 0);
        Set<TopicPartition> wanted = new HashSet<>(ids);
        wanted.addAll(pausedUntil.keySet());
        wanted.addAll(positions.resetting());
        wanted.addAll(partitions.inDoubt());
        wanted.addAll(state.hugeRecords().toPause(wanted));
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
        Map<TopicPartition, OffsetAndMetadata> reached =
                new HashMap<>(HAS_NEXT_OFFSETS ? records.nextOffsets() : Map.of());
        for (TopicPartition id : records.partitions()) {
            Partition partition = partitions.get(id);
            if (partition != null) {
                partition.contacted(System.nanoTime());
            }
            for (ConsumerRecord<byte[], byte[]> record : records.records(id)) {
                if (partition == null || taken >= OwnedPartitions.POLL_BYTES) {
                    consumer.seek(id, record.offset());
                    reached.remove(id);
                    break;
                }
                long bytes = OwnedPartitions.bytesOf(record);
                taken += bytes;
                if (!messages.accept(record, partition, bytes)) {
                    readAgain(id, record.offset());
                    reached.remove(id);
                    break;
                }
                wake.run();
            }
        }
        reached.forEach((id, next) -> Optional.ofNullable(partitions.get(id)).ifPresent(each -> each.positionIs(next)));
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> ids) {
        commits.joined(ids);
        own(ids);
        // The poll that has joined the group goes on to fetch.
        consumer.pause(ids.stream().filter(state.hugeRecords()::isSuspect).toList());
        if (!joined || !ids.isEmpty()) {
            state.assigned();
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
        ids.forEach(positions::forget);
        messages.purge();
        groupPartitions.revoked();
        state.partitionsChanged();
        return revoked;
    }

    @Override
    @SuppressWarnings("deprecation") // Its replacement is missing in kafka-clients 3.9, which WildFly has.
    public void close() {
        List<Partition> owned = partitions.all();
        try (surveys) {
            onPartitionsRevoked(partitions.ids());
        } finally {
            positions.handOver(owned);
            consumer.close(CLOSE);
        }
    }
}
