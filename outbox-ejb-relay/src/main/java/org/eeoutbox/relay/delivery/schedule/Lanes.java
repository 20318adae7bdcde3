package org.eeoutbox.relay.delivery.schedule;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The order of a scheduler's jobs. Only the first of each lane can run, and those run in the order in which they became ready.
 * Retries have a queue of their own, and {@link RetryShare} chooses between the two. Not thread-safe.
 */
final class Lanes {

    private static final Comparator<DeliveryJob> BY_DUE_TIME = (one, other) -> Long.signum(one.dueAt - other.dueAt);

    private final Map<Object, Queue<DeliveryJob>> lanes = new HashMap<>();
    private final Deque<DeliveryJob> ready = new ArrayDeque<>();
    private final Queue<DeliveryJob> readyRetries = new ArrayDeque<>();
    private final Queue<DeliveryJob> delayed = new PriorityQueue<>(BY_DUE_TIME);
    private final List<DeliveryJob> heldBack = new ArrayList<>();
    private final Consumer<DeliveryJob> onReady;

    Lanes(Consumer<DeliveryJob> onReady) {
        this.onReady = onReady;
    }

    boolean has(Object lane) {
        return lanes.containsKey(lane);
    }

    void add(DeliveryJob job) {
        Queue<DeliveryJob> lane = lanes.computeIfAbsent(job.lane, key -> new ArrayDeque<>(1));
        lane.add(job);
        if (lane.size() == 1) {
            makeReady(job);
        }
    }

    @Nullable
    DeliveryJob poll() {
        DeliveryJob retry = pollFirst(readyRetries, job -> job.source.retries.isRetryNext());
        return retry != null ? retry : (ready.isEmpty() ? readyRetries : ready).poll();
    }

    /** Removes and returns the next job, if it matches and no retry could come first. */
    @Nullable
    DeliveryJob pollIf(Predicate<DeliveryJob> which) {
        return readyRetries.isEmpty() && !ready.isEmpty() && which.test(ready.element()) ? ready.poll() : null;
    }

    /** Makes a first attempt the next one again. */
    void putBack(DeliveryJob job) {
        ready.addFirst(job);
        onReady.accept(job);
    }

    boolean hasReadyRetry(JobSource source) {
        return readyRetries.stream().anyMatch(job -> job.source.equals(source));
    }

    /** Removes and returns the first ready job that can share a batch with {@code first}. */
    @Nullable
    DeliveryJob pollBatchable(DeliveryJob first) {
        return pollFirst(ready, job -> job.batchable(1) > 0 && job.canShareBatchWith(first));
    }

    private static @Nullable DeliveryJob pollFirst(Queue<DeliveryJob> queue, Predicate<DeliveryJob> which) {
        for (Iterator<DeliveryJob> jobs = queue.iterator(); jobs.hasNext(); ) {
            DeliveryJob job = jobs.next();
            if (which.test(job)) {
                jobs.remove();
                return job;
            }
        }
        return null;
    }

    /** The number of ready first attempts. */
    int ready() {
        return ready.size();
    }

    /** All jobs in the lane of {@code first}, in order. */
    Iterable<DeliveryJob> of(DeliveryJob first) {
        return requireNonNull(lanes.get(first.lane));
    }

    /** Removes a job and returns true, if it is ready. */
    boolean withdraw(DeliveryJob job) {
        boolean wasReady = (job.task.isRetry() ? readyRetries : ready).remove(job);
        if (wasReady) {
            finish(job);
        }
        return wasReady;
    }

    /** Lets the next job of the lane run. */
    void finish(DeliveryJob job) {
        finish(job, 1);
    }

    /** Removes the first {@code jobs} jobs of a lane, which may be none, and lets the next run. */
    void finish(DeliveryJob first, int jobs) {
        Queue<DeliveryJob> lane = requireNonNull(lanes.get(first.lane));
        for (int i = 0; i < jobs; i++) {
            lane.remove();
        }
        if (lane.isEmpty()) {
            lanes.remove(first.lane);
        } else {
            makeReady(lane.element());
        }
    }

    void delay(DeliveryJob job, long until) {
        job.dueAt = until;
        delayed.add(job);
    }

    /** Makes the due jobs ready, and returns the nanoseconds until the next is due. */
    long advance(long now) {
        while (!delayed.isEmpty() && delayed.element().dueAt - now <= 0) {
            makeReady(delayed.remove());
        }
        return delayed.isEmpty() ? Long.MAX_VALUE : delayed.element().dueAt - now;
    }

    /** Makes some delayed jobs ready before they are due. */
    void advance(Predicate<DeliveryJob> which) {
        List<DeliveryJob> early =
                delayed.stream().filter(which).sorted(BY_DUE_TIME).toList();
        delayed.removeAll(Set.copyOf(early));
        early.forEach(this::makeReady);
    }

    /** Holds back a job that the {@link JobGate} has refused. The later jobs of its lane wait too. */
    void holdBack(DeliveryJob job) {
        heldBack.add(job);
    }

    void releaseHeldBack(Predicate<DeliveryJob> which) {
        Map<Boolean, List<DeliveryJob>> released = heldBack.stream().collect(Collectors.partitioningBy(which));
        heldBack.clear();
        heldBack.addAll(requireNonNull(released.get(false)));
        requireNonNull(released.get(true)).forEach(this::makeReady);
    }

    void makeReady(DeliveryJob job) {
        (job.task.isRetry() ? readyRetries : ready).add(job);
        onReady.accept(job);
    }
}
