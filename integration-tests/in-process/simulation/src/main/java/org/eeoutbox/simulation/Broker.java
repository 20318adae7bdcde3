package org.eeoutbox.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.simulation.oracle.History;
import org.eeoutbox.simulation.oracle.Step;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * A topic of two partitions with one consumer group, and its connector. An ack commits all that came before it. A member that
 * loses a partition goes on with what it has received unless the connector revokes it, but its acks no longer count. Thread-safe.
 */
final class Broker {

    /** What the connector can do. */
    record Connector(boolean hasOffsets, boolean revokes, boolean nackStops) {}

    /** One member's ownership of one partition. */
    private static final class Ownership {
        final Member member;
        final String name;
        final Assignment assignment = new Assignment();
        int unanswered;

        Ownership(Member member, String name) {
            this.member = member;
            this.name = name;
        }
    }

    private final class Partition {
        final int number;
        final List<Stored> log = new ArrayList<>();
        long firstOffset = 1_000;
        int committed;
        int position;
        int generation;

        @Nullable
        Ownership owner;

        Partition(int number) {
            this.number = number;
        }

        void assign(@Nullable Member member) {
            if (owner != null) {
                revoke(owner);
            }
            owner = member == null ? null : new Ownership(member, "p" + number + "." + ++generation);
            Optional.ofNullable(owner).ifPresent(ownerships::add);
            position = committed;
        }
    }

    private final History history;
    private final Connector connector;
    private final List<Ownership> ownerships = new ArrayList<>();
    private boolean collecting;
    private final List<Partition> partitions = List.of(new Partition(0), new Partition(1));
    private final List<Member> members = new CopyOnWriteArrayList<>();

    Broker(History history, Connector connector) {
        this.history = history;
        this.connector = connector;
        if (!connector.hasOffsets()) {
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

    /** Delivers the records only when all have been appended. */
    void together(Runnable appends) {
        synchronized (this) {
            collecting = true;
        }
        appends.run();
        synchronized (this) {
            collecting = false;
        }
        deliver();
    }

    private void revoke(Ownership owner) {
        if (connector.revokes() && !owner.assignment.isRevoked()) {
            owner.assignment.revoke();
            history.step(Step.Kind.REVOKE)
                    .on(owner.member.node)
                    .assignment(owner.name)
                    .begin();
        }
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
            if (partition.owner == null || !members.contains(partition.owner.member)) {
                partition.assign(members.isEmpty() ? null : members.get(partition.number % members.size()));
            }
        }
    }

    /** Reassigns the partitions. Running calls may get a moment to finish, and the last commits may be lost. */
    void rebalance(Dice dice) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(dice.of(0, 200));
        List<Ownership> owners = new ArrayList<>();
        synchronized (this) {
            partitions.forEach(partition -> Optional.ofNullable(partition.owner).ifPresent(owners::add));
            owners.forEach(this::revoke);
        }
        owners.forEach(owner -> owner.assignment.awaitCalls(deadline));
        synchronized (this) {
            for (Partition partition : partitions) {
                partition.committed = Math.max(0, partition.committed - dice.of(0, 0, 1, 2, 5));
                partition.assign(dice.among(members).orElse(null));
            }
            history.note("rebalance");
        }
        deliver();
    }

    /** Gives all partitions to one node. */
    void assignTo(String node) {
        synchronized (this) {
            Member owner = members.stream()
                    .filter(member -> member.node.equals(node))
                    .findFirst()
                    .orElseThrow();
            partitions.forEach(partition -> partition.assign(owner));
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
                partition.assign(partition.owner == null ? null : partition.owner.member);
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
                && ownerships.stream().allMatch(owner -> !members.contains(owner.member) || isDone(owner));
    }

    /** The messages of a revoked partition need no ack. */
    private static boolean isDone(Ownership owner) {
        return owner.assignment.isRevoked() ? owner.assignment.awaitCalls(System.nanoTime()) : owner.unanswered == 0;
    }

    private void deliver() {
        members.forEach(Member::deliver);
    }

    private final class Member implements Subscription {

        final String node;
        final AtomicInteger deliverers = new AtomicInteger();
        volatile @Nullable Subscriber<? super Message<?>> subscriber;
        long demand;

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
                    Ownership owner = partition.owner;
                    if (demand > 0
                            && !collecting
                            && owner != null
                            && equals(owner.member)
                            && !owner.assignment.isRevoked()
                            && partition.position < partition.log.size()) {
                        demand--;
                        owner.unanswered++;
                        return connector.revokes()
                                ? new Assigned(owner, partition, partition.position++)
                                : new Received(owner, partition, partition.position++);
                    }
                }
                return null;
            }
        }
    }

    /** A message of a connector that reports revocations. */
    private final class Assigned extends Received implements Assignment.Member {

        Assigned(Ownership owner, Partition partition, int index) {
            super(owner, partition, index);
        }

        @Override
        public Assignment assignment() {
            return owner.assignment;
        }
    }

    private class Received implements Message<Object> {

        final Ownership owner;
        private final Partition partition;
        private final int index;
        private final Stored record;
        private final Object carrier;
        private final Step step;

        Received(Ownership owner, Partition partition, int index) {
            this.owner = owner;
            this.partition = partition;
            this.index = index;
            record = partition.log.get(index);
            long offset = partition.firstOffset + index;
            carrier = connector.hasOffsets() ? record.asKafkaRecord(partition.number, offset) : record.asMetadata();
            step = history.step(Step.Kind.RECEIVE)
                    .on(owner.member.node)
                    .assignment(owner.name)
                    .of(record.event())
                    .note(connector.hasOffsets() ? "at offset " + offset : "")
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
            return cause -> connector.nackStops() ? stop(cause) : commit(Step.Result.FAILED);
        }

        @Override
        public CompletionStage<Void> nack(Throwable cause) {
            return getNack().apply(cause);
        }

        private CompletionStage<Void> commit(Step.Result result) {
            synchronized (Broker.this) {
                step.end(result);
                owner.unanswered--;
                if (owner.equals(partition.owner)) {
                    partition.committed = Math.max(partition.committed, index + 1);
                }
            }
            return CompletableFuture.completedStage(null);
        }

        /** What SmallRye's {@code failure-strategy=fail} does. */
        private CompletionStage<Void> stop(Throwable cause) {
            step.end(Step.Result.FAILED);
            leave(owner.member.node);
            return CompletableFuture.failedStage(cause);
        }
    }
}
