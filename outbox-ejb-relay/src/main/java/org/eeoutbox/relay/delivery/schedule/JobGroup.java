package org.eeoutbox.relay.delivery.schedule;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that one thread has taken for a batch. Guarded by the scheduler's lock.
 *
 * @param lanes the first jobs of each lane, in order
 */
record JobGroup(List<List<DeliveryJob>> lanes, int events, Batcher.Batch batch) {

    /**
     * Forms a batch from the jobs that are ready now, and never waits for more. Null if {@code first} is to run singly.
     *
     * @param idleThreads the number of other threads for which a share of the ready jobs is left
     */
    static @Nullable JobGroup gather(DeliveryJob first, Lanes waiting, Batcher batcher, int idleThreads) {
        int size = batcher.size();
        if (size == 1 || first.batchable(1) == 0) {
            return null;
        }
        int mostLanes = 1 + waiting.ready() / (idleThreads + 1);
        List<List<DeliveryJob>> lanes = new ArrayList<>();
        List<List<Batcher.Part>> parts = new ArrayList<>();
        int events = 0;
        DeliveryJob head = first;
        while (head != null) {
            List<DeliveryJob> jobs = new ArrayList<>();
            List<Batcher.Part> ofLane = new ArrayList<>();
            for (DeliveryJob job : waiting.of(head)) {
                boolean fits = events < size && (jobs.isEmpty() || job.canShareBatchWith(first));
                int count = fits ? job.batchable(size - events) : 0;
                if (count == 0) {
                    break;
                }
                job.tried = true;
                jobs.add(job);
                ofLane.add(new Batcher.Part(job.task, count));
                events += count;
            }
            lanes.add(jobs);
            parts.add(ofLane);
            head = events < size && lanes.size() < mostLanes ? waiting.pollBatchable(first) : null;
        }
        return events > 1 ? new JobGroup(lanes, events, batcher.form(parts)) : null;
    }

    boolean has(DeliveryJob job) {
        return lanes.stream().anyMatch(lane -> lane.contains(job));
    }

    /** The first job of each lane in the batch. */
    List<DeliveryJob> heads() {
        return lanes.stream().map(lane -> lane.get(0)).toList();
    }

    /** Removes the finished jobs from their lanes, and lets the others run. */
    void release(Lanes waiting) {
        for (int i = 0; i < lanes.size(); i++) {
            waiting.finish(lanes.get(i).get(0), batch.finishedIn(i));
        }
    }
}
