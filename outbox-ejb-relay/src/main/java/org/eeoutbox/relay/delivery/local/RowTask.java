package org.eeoutbox.relay.delivery.local;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.delivery.batch.Joinable;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.route.Affinity;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.route.Tables;
import org.eeoutbox.relay.delivery.rules.Action;
import org.eeoutbox.relay.delivery.schedule.CallTimeoutException;
import org.eeoutbox.relay.delivery.schedule.Job;
import org.eeoutbox.relay.delivery.schedule.Watch;
import org.eeoutbox.relay.engine.ConsumerNack;
import org.eeoutbox.spi.broker.SendAbortedException;
import org.jspecify.annotations.Nullable;

/** Carries out the actions for one row, and completes the relay's send with an ack or a nack. */
final class RowTask implements Joinable, StoreGate.Task {

    private final LocalClaim.Link link;
    private final Delivery delivery;
    private final DeliveredAhead ahead;
    private final CompletableFuture<Void> result;
    private volatile @Nullable TenantException refusal;

    RowTask(LocalClaim.Link link, DeliveredAhead ahead, CompletableFuture<Void> result) {
        this.ahead = ahead;
        this.link = link;
        this.delivery = link.delivery();
        this.result = result;
    }

    @Override
    public Job.Next run(Watch watch) {
        link.recordSuccessors(ahead);
        TenantException reason = refusal;
        if (reason != null) {
            return fail(
                    new ConsumerNack(link.row.event().channel(), reason, ConsumerNack.Kind.WAIT, reason.retryAfter()));
        }
        Collection<Action> actions = delivery.run(watch, Set.of()).values();
        if (actions.isEmpty()) {
            return Job.Next.finish(() -> result.complete(null));
        }
        if (actions.stream().anyMatch(action -> action.is(Action.Type.RELEASE))) {
            // This counts as neither an ack nor a nack. If the row is still there, it is claimed again.
            return fail(new SendAbortedException());
        }
        Tables needed = affinity().store();
        return LocalNacks.of(actions, needed == null || needed.is(link.row.store()))
                .map(this::fail)
                .orElseGet(() -> Job.Next.retryAfter(actions.stream()
                        .mapToLong(postponed -> postponed.delay().toNanos())
                        .min()
                        .orElseThrow()));
    }

    private Job.Next fail(Exception cause) {
        return Job.Next.finish(() -> result.completeExceptionally(cause));
    }

    @Override
    public void timedOut(Call call, CallTimeoutException cause) {
        delivery.timedOut(call, cause);
    }

    @Override
    public Affinity affinity() {
        return delivery.affinity();
    }

    @Override
    public boolean setAside(TenantException reason) {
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
                .map(joined -> new Share(joined, () -> false, () -> {}));
    }
}
