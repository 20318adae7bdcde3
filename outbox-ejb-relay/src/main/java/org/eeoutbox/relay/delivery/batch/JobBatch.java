package org.eeoutbox.relay.delivery.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.relay.delivery.schedule.Batcher;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs that the scheduler has gathered, and finishes those whose event has reached all its consumers.
 *
 * <p>On a local channel, a batch that has run for over a second has outlasted the relay's claim. After a rollback, only the
 * first event of each aggregate is then delivered singly, and the later ones can form a new batch. So an event that hangs
 * may be called a few times before it uses an attempt.
 */
final class JobBatch implements Batcher.Batch {

    private final BatchDelivery delivery;
    private final List<List<Batcher.Part>> lanes;

    /** The transaction of the consumer that is processing the batch; null between consumers. */
    private final AtomicReference<@Nullable SharedTransaction> transaction = new AtomicReference<>();

    /** How many jobs of each lane are finished; empty if none is. */
    private volatile List<Integer> finished = List.of();

    JobBatch(BatchDelivery delivery, List<List<Batcher.Part>> lanes) {
        this.delivery = delivery;
        this.lanes = lanes;
    }

    @Override
    public DeliveryJob.Next run(CallSupervision supervision) {
        List<Runnable> leaves = new ArrayList<>();
        try {
            List<List<BatchableTask.Share>> joined =
                    lanes.stream().map(lane -> join(lane, leaves)).toList();
            if (!delivery.deliver(joined, supervision, transaction::set)) {
                return DeliveryJob.Next.finish(() -> {});
            }
            List<Runnable> actions = new ArrayList<>();
            finished = joined.stream()
                    .map(lane -> finish(lane, supervision, actions))
                    .toList();
            actions.addAll(leaves);
            leaves.clear();
            return DeliveryJob.Next.finish(() -> actions.forEach(Runnable::run));
        } finally {
            leaves.forEach(Runnable::run);
        }
    }

    private static List<BatchableTask.Share> join(List<Batcher.Part> lane, List<Runnable> leaves) {
        List<BatchableTask.Share> joined = new ArrayList<>();
        for (Batcher.Part part : lane) {
            BatchableTask.Share share =
                    ((BatchableTask) part.task()).join(part.events()).orElse(null);
            if (share == null) {
                break;
            }
            leaves.add(share.leave());
            joined.add(share);
        }
        return joined;
    }

    /**
     * Finishes a lane's leading jobs whose event has reached all consumers, and returns their number. Running such a
     * job calls no consumer, and only returns the action that acks it.
     */
    private static int finish(List<BatchableTask.Share> lane, CallSupervision supervision, List<Runnable> actions) {
        int count = 0;
        for (BatchableTask.Share each : lane) {
            Runnable action = each.events().get(0).isDelivered()
                    ? each.task().run(supervision).finish()
                    : null;
            if (action == null) {
                break;
            }
            actions.add(action);
            count++;
        }
        return count;
    }

    @Override
    public int finishedIn(int lane) {
        return finished.isEmpty() ? 0 : finished.get(lane);
    }

    @Override
    public Phase phase() {
        SharedTransaction current = transaction.get();
        if (current == null || !current.isCommitting()) {
            return Phase.CALLING;
        }
        return current.isCommitted() ? Phase.COMMITTED : Phase.COMMITTING;
    }

    @Override
    public BooleanSupplier abort() {
        SharedTransaction current = transaction.get();
        return () -> current != null && current.abort();
    }
}
