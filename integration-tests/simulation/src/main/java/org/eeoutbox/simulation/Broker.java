package org.eeoutbox.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.simulation.oracle.History;
import org.eeoutbox.simulation.oracle.Step;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * A topic of two partitions with one consumer group, and its connector. An ack commits all that came before it. A member that
 * loses a partition goes on with what it has received, as with a real connector, but its acks no longer count. Thread-safe.
 */
final class Broker {

    private static final class Partition {
        final int number;
        final List<Stored> log = new ArrayList<>();
        long firstOffset = 1_000;
        int committed;
        int position;
        int generation;

        @Nullable
        Member owner;

        Partition(int number) {
            this.number = number;
        }

        void assign(@Nullable Member member) {
            owner = member;
            position = committed;
            generation++;
        }
    }

    private final History history;
    private final boolean hasOffsets;
    private final boolean nackStops;
    private final List<Partition> partitions = List.of(new Partition(0), new Partition(1));
    private final List<Member> members = new CopyOnWriteArrayList<>();

    Broker(History history, boolean hasOffsets, boolean nackStops) {
        this.history = history;
        this.hasOffsets = hasOffsets;
        this.nackStops = nackStops;
        if (!hasOffsets) {
            history.step(Step.Kind.NO_OFFSETS).begin();
        }
    }

    void append(Stored record) {
        synchronized (this) {
            int hash = record.event().aggregate().hashCode();
            partitions.get(Math.floorMod(hash, partitions.size())).log.add(record);
        }
        deliver();
    }

    Publisher<Message<?>> join(String node) {
        Member member = new Member(node);
        synchronized (this) {
            members.add(member);
            assignOrphans();
        }
        return subscriber -> {
            member.subscriber = subscriber;
            subscriber.onSubscribe(member);
        };
    }

    void leave(String node) {
        synchronized (this) {
            members.removeIf(member -> member.node.equals(node));
            assignOrphans();
        }
        deliver();
    }

    private void assignOrphans() {
        for (Partition partition : partitions) {
            if (partition.owner == null || !members.contains(partition.owner)) {
                partition.assign(members.isEmpty() ? null : members.get(partition.number % members.size()));
            }
        }
    }

    /** Assigns the partitions anew. The last commits may be lost. */
    void rebalance(Dice dice) {
        synchronized (this) {
            for (Partition partition : partitions) {
                partition.committed = Math.max(0, partition.committed - dice.of(0, 0, 1, 2, 5));
                partition.assign(dice.among(members).orElse(null));
            }
            history.note("rebalance");
        }
        deliver();
    }

    /** Continues on a new topic of the same name, which has the uncommitted records from offset 0. */
    void recreate() {
        synchronized (this) {
            for (Partition partition : partitions) {
                partition.log.subList(0, partition.committed).clear();
                partition.committed = 0;
                partition.firstOffset = 0;
                partition.assign(partition.owner);
            }
            history.step(Step.Kind.NO_OFFSETS).note("(the topic is recreated)").begin();
        }
        deliver();
    }

    /** False after a nack has stopped the node's channel. */
    boolean hasMember(String node) {
        return members.stream().anyMatch(member -> member.node.equals(node));
    }

    synchronized boolean isDrained() {
        return partitions.stream().allMatch(partition -> partition.committed == partition.log.size())
                && members.stream().allMatch(member -> member.unanswered == 0);
    }

    private void deliver() {
        members.forEach(Member::deliver);
    }

    private final class Member implements Subscription {

        final String node;
        final AtomicInteger deliverers = new AtomicInteger();
        volatile @Nullable Subscriber<? super Message<?>> subscriber;
        long demand;
        int unanswered;

        Member(String node) {
            this.node = node;
        }

        @Override
        public void request(long count) {
            synchronized (Broker.this) {
                demand += count;
            }
            deliver();
        }

        @Override
        public void cancel() {
            leave(node);
        }

        /** One thread at a time and without recursion, as Reactive Streams demands. */
        void deliver() {
            int pending = deliverers.getAndIncrement() == 0 ? 1 : 0;
            while (pending > 0) {
                Subscriber<? super Message<?>> target = subscriber;
                Received next = target == null ? null : next();
                if (target != null && next != null) {
                    target.onNext(next);
                } else {
                    pending = deliverers.addAndGet(-pending);
                }
            }
        }

        private @Nullable Received next() {
            synchronized (Broker.this) {
                for (Partition partition : partitions) {
                    if (demand > 0 && equals(partition.owner) && partition.position < partition.log.size()) {
                        demand--;
                        unanswered++;
                        return new Received(this, partition, partition.position++);
                    }
                }
                return null;
            }
        }
    }

    private final class Received implements Message<Object> {

        private final Member member;
        private final Partition partition;
        private final int index;
        private final int generation;
        private final Stored record;
        private final Object carrier;
        private final Step step;

        Received(Member member, Partition partition, int index) {
            this.member = member;
            this.partition = partition;
            this.index = index;
            generation = partition.generation;
            record = partition.log.get(index);
            long offset = partition.firstOffset + index;
            carrier = hasOffsets ? record.asKafkaRecord(partition.number, offset) : record.asMetadata();
            step = history.step(Step.Kind.RECEIVE)
                    .on(member.node)
                    .of(record.event())
                    .note(hasOffsets ? "at offset " + offset : "")
                    .begin();
        }

        @Override
        public Object getPayload() {
            return record.payload();
        }

        @Override
        public <C> C unwrap(Class<C> type) {
            if (!type.isInstance(carrier)) {
                throw new IllegalArgumentException(type.getName());
            }
            return type.cast(carrier);
        }

        @Override
        public Supplier<CompletionStage<Void>> getAck() {
            return () -> commit(Step.Result.OK);
        }

        @Override
        public Function<Throwable, CompletionStage<Void>> getNack() {
            return cause -> nackStops ? stop(cause) : commit(Step.Result.FAILED);
        }

        @Override
        public CompletionStage<Void> nack(Throwable cause) {
            return getNack().apply(cause);
        }

        private CompletionStage<Void> commit(Step.Result result) {
            synchronized (Broker.this) {
                step.end(result);
                member.unanswered--;
                if (generation == partition.generation) {
                    partition.committed = Math.max(partition.committed, index + 1);
                }
            }
            return CompletableFuture.completedStage(null);
        }

        /** What SmallRye's {@code failure-strategy=fail} does. */
        private CompletionStage<Void> stop(Throwable cause) {
            step.end(Step.Result.FAILED);
            leave(member.node);
            return CompletableFuture.failedStage(cause);
        }
    }
}
