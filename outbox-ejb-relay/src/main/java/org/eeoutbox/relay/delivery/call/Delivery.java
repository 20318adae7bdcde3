package org.eeoutbox.relay.delivery.call;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreAffinity;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.rules.Rules;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.jspecify.annotations.Nullable;

/**
 * One event on its way to its consumers, with a {@link ConsumerProgress} for each. A delivery may run several times, one run
 * after the other. Only an abandoned run can overlap a later one, and it changes nothing.
 */
public abstract class Delivery implements StoreAffinity {

    private final ConsumerProgress whole;
    private final List<ConsumerProgress> progressOfConsumers;
    private final @Nullable LocalRow row;
    private final LongSupplier clock;
    private volatile boolean running;

    /**
     * Creates the delivery.
     *
     * @param whole counts the failures outside any consumer, such as an unreadable message
     * @param row null for a broker's message
     * @param nanoClock the clock of the consumers' due times
     */
    protected Delivery(
            ConsumerProgress whole,
            List<ConsumerProgress> progressOfConsumers,
            @Nullable LocalRow row,
            LongSupplier nanoClock) {
        this.whole = whole;
        this.progressOfConsumers = progressOfConsumers;
        this.row = row;
        this.clock = nanoClock;
    }

    /** Offers the event to each consumer that is due, and returns what follows for the event. */
    public final NextAction run(CallSupervision supervision) {
        long now = clock.getAsLong();
        boolean awaited = false;
        whole.beginRun(running, now);
        for (ConsumerProgress progress : progressOfConsumers) {
            progress.beginRun(running, now);
            awaited |= progress.awaitsTurn();
        }
        running = true;
        if (awaited
                && whole.awaitsTurn()
                && giveTurns(row == null ? supervision : supervision.onlyWhile(row::isUnchanged))
                        == TurnsResult.RELEASE) {
            return NextAction.RELEASED;
        }
        running = false;
        runEnded();
        return isDelivered() ? NextAction.DELIVERED : combined(clock.getAsLong());
    }

    /**
     * Offers the event to each consumer that is due, and records the verdicts. A verdict that concerns no single consumer is
     * recorded in {@link #whole}.
     */
    protected abstract TurnsResult giveTurns(CallSupervision supervision);

    /** Whether the row itself has the result, so that {@link #run} neither calls a consumer nor blocks. */
    public boolean hasRecordedResult() {
        return false;
    }

    /** Called after each run that has not released the event. */
    protected void runEnded() {}

    private NextAction combined(long now) {
        StoreHandle needed = store();
        Stream<NextAction> ofConsumers = progressOfConsumers.stream()
                .flatMap(each -> each.pending(now).map(action -> action.of(each.consumer())).stream());
        return Rules.combine(
                whole.source(),
                Stream.concat(whole.pending(now).stream(), ofConsumers).toList(),
                row == null || needed == null || needed.is(row.store()));
    }

    protected final ConsumerProgress whole() {
        return whole;
    }

    /** Each consumer's progress, in the order in which the consumers are called. */
    public final List<ConsumerProgress> progressOfConsumers() {
        return progressOfConsumers;
    }

    /** The progress of the event as a whole, followed by each consumer's. */
    public final Stream<ConsumerProgress> all() {
        return Stream.concat(Stream.of(whole), progressOfConsumers.stream());
    }

    public final ConsumerProgress progressOf(String consumer) {
        for (ConsumerProgress progress : progressOfConsumers) {
            if (progress.consumer().equals(consumer)) {
                return progress;
            }
        }
        throw new IllegalArgumentException(consumer);
    }

    /** The event's row; null for a broker's message. */
    public final @Nullable LocalRow row() {
        return row;
    }

    /** Says where a broker holds the message, such as "at offset 7 of orders-0". */
    public String place() {
        return "in its broker";
    }

    /** The event with its tenant; null if it cannot be part of a batch. */
    public Routes.@Nullable Owned batchable() {
        return null;
    }

    /** Makes the next run report a call's timeout instead of calling its consumer again. Does not block. */
    public final void timedOut(Call call, Throwable cause) {
        progressOf(call.consumer()).timedOut(new ConsumerProgress.Timeout(call, cause));
    }

    /** Records the event as skipped, so that the order checks of the consumers that have failed do not wait for it. */
    public void skip() {}

    @Override
    public final boolean metOutage() {
        return !isDelivered()
                && all().filter(ConsumerProgress::isOfLatestRun)
                        .flatMap(each -> each.action().flatMap(NextAction::failure).stream())
                        .anyMatch(failure -> failure.kind() == CallVerdict.Kind.OUTAGE);
    }

    @Override
    public final boolean isDelivered() {
        for (ConsumerProgress progress : progressOfConsumers) {
            if (!progress.isDone()) {
                return false;
            }
        }
        return true;
    }
}
