package org.eeoutbox.relay.delivery.local;

import java.util.Optional;
import java.util.function.Consumer;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.delivery.batch.BatchableTask;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.route.StoreAffinity;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.eeoutbox.relay.delivery.schedule.CallTimeoutException;
import org.eeoutbox.relay.delivery.schedule.DeliveryJob;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.jspecify.annotations.Nullable;

/** Delivers one claimed event to its consumers, and reports the result to the relay. */
final class RowTask implements BatchableTask, StoreGate.Task {

    private final LocalClaim.Link link;
    private final Delivery delivery;
    private final DeliveredAhead ahead;
    private final Consumer<SendResult> result;
    private volatile boolean succeeded;
    private volatile @Nullable TenantException refusal;

    RowTask(LocalClaim.Link link, DeliveredAhead ahead, Consumer<SendResult> result) {
        this.ahead = ahead;
        this.link = link;
        this.delivery = link.delivery();
        this.result = result;
    }

    @Override
    public DeliveryJob.Next run(CallSupervision supervision) {
        link.recordSuccessors(ahead);
        TenantException reason = refusal;
        if (reason != null) {
            return finish(new Decided(Decided.Kind.WAIT, link.row.event().channel(), reason, reason.retryAfter()));
        }
        NextAction action = delivery.run(supervision);
        return action.is(NextAction.Type.POSTPONE)
                ? DeliveryJob.Next.retryAfter(action.delay().toNanos())
                : finish(action.toResult());
    }

    @Override
    public boolean isRetry() {
        return link.row.isRetry();
    }

    /** Each row has a lane of its own, and an aggregate's unordered or scheduled events can be submitted together. */
    @Override
    public boolean mayStartAheadBeside(DeliveryJob.Task running) {
        return batchable(1) > 0
                && running instanceof RowTask other
                && !aggregateId().equals(other.aggregateId());
    }

    private String aggregateId() {
        return link.row.event().message().aggregateId();
    }

    @Override
    public boolean hasSucceeded() {
        return succeeded;
    }

    private DeliveryJob.Next finish(SendResult ended) {
        succeeded = ended.equals(SendResult.ACKED);
        return DeliveryJob.Next.finish(() -> result.accept(ended));
    }

    @Override
    public void timedOut(Call call, CallTimeoutException cause) {
        delivery.timedOut(call, cause);
    }

    @Override
    public StoreAffinity affinity() {
        return delivery;
    }

    @Override
    public boolean postpone(TenantException reason) {
        refusal = reason;
        return true;
    }

    @Override
    public int batchable(int most) {
        return refusal == null ? link.batchable(most) : 0;
    }

    @Override
    public Optional<Share> join(int events) {
        return Optional.of(link.join(events))
                .filter(joined -> !joined.isEmpty())
                .map(joined -> new Share(this, joined, () -> false, () -> {}));
    }
}
