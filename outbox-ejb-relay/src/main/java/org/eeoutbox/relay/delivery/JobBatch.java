package org.eeoutbox.relay.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.relay.consumer.CallObserver;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that one thread has taken to run together: the first jobs of several lanes, all of one tenant. It finishes those that it has delivered
 * to all their consumers, and returns the others to their lanes, where they run singly.
 */
final class JobBatch implements Job.Task {

    private record Part(Job job, int events) {}

    private record Joined(Job job, Job.Share share) {}

    private final Batches batches;
    private final List<List<Part>> lanes = new ArrayList<>();
    private int events;

    /** How many jobs of each lane are finished; empty if none is. */
    private volatile List<Integer> finished = List.of();

    private JobBatch(Batches batches) {
        this.batches = batches;
    }

    /**
     * Takes the jobs that are waiting now, under the scheduler's lock. Null if the first is to run singly.
     *
     * @param idleThreads get their share of the ready jobs
     */
    static @Nullable JobBatch gather(Job first, Lanes waiting, Batches batches, int idleThreads) {
        int size = batches.size();
        if (size == 1 || first.batchable(1) == 0) {
            return null;
        }
        JobBatch batch = new JobBatch(batches);
        int mostLanes = 1 + waiting.ready() / (idleThreads + 1);
        Job next = first;
        while (next != null) {
            batch.add(waiting.of(next), first, size);
            next = batch.events < size && batch.lanes.size() < mostLanes ? waiting.pollBatchable(first) : null;
        }
        return batch.events > 1 ? batch : null;
    }

    private void add(Iterable<Job> lane, Job first, int size) {
        List<Part> parts = new ArrayList<>();
        for (Job job : lane) {
            int count = events < size && (parts.isEmpty() || job.hasTenantOf(first)) ? job.batchable(size - events) : 0;
            if (count == 0) {
                break;
            }
            job.tried = true;
            parts.add(new Part(job, count));
            events += count;
        }
        lanes.add(parts);
    }

    int events() {
        return events;
    }

    Stream<Job> jobs() {
        return lanes.stream().flatMap(List::stream).map(Part::job);
    }

    /** The jobs that were ready. */
    List<Job> firsts() {
        return lanes.stream().map(lane -> lane.get(0).job()).toList();
    }

    @Override
    public Job.Next run(CallObserver watch) {
        List<Runnable> leaves = new ArrayList<>();
        try {
            List<List<Joined>> joined =
                    lanes.stream().map(lane -> join(lane, leaves)).toList();
            if (!batches.deliver(joined.stream().map(JobBatch::members).toList(), watch)) {
                return Job.Next.finish(() -> {});
            }
            List<Runnable> actions = new ArrayList<>();
            finished = joined.stream().map(lane -> finish(lane, watch, actions)).toList();
            actions.addAll(leaves);
            leaves.clear();
            return Job.Next.finish(() -> actions.forEach(Runnable::run));
        } finally {
            leaves.forEach(Runnable::run);
        }
    }

    private static List<Joined> join(List<Part> lane, List<Runnable> leaves) {
        List<Joined> joined = new ArrayList<>();
        for (Part part : lane) {
            Job.Share share = part.job().task.join(part.events()).orElse(null);
            if (share == null) {
                break;
            }
            leaves.add(share.leave());
            joined.add(new Joined(part.job(), share));
        }
        return joined;
    }

    private static List<Batches.Member> members(List<Joined> lane) {
        return lane.stream()
                .map(Joined::share)
                .flatMap(share -> share.events().stream().map(event -> new Batches.Member(event, share.revoked())))
                .toList();
    }

    /** A job with no consumer left makes no call when it runs, and only says how it is acked. */
    private static int finish(List<Joined> lane, CallObserver watch, List<Runnable> actions) {
        int count = 0;
        for (Joined each : lane) {
            Runnable action = each.share().events().get(0).isDone()
                    ? each.job().task.run(watch).finish()
                    : null;
            if (action == null) {
                break;
            }
            actions.add(action);
            count++;
        }
        return count;
    }

    /** Frees the lanes, under the scheduler's lock. */
    void release(Lanes waiting) {
        for (int i = 0; i < lanes.size(); i++) {
            waiting.finish(lanes.get(i).get(0).job(), finished.isEmpty() ? 0 : finished.get(i));
        }
    }
}
