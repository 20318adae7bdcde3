package org.eeoutbox.testing.junit;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/** Runs the relay's engine on one channel, with one worker, until nothing is due or the channel fails. */
final class RelayRun implements RelayListener {
    /** No timeout or back-off elapses during a test. */
    private static final Duration NEVER = Duration.ofDays(1);

    private static final long POLL_MILLIS = 50;

    private final OutboxStore store;
    private final Set<String> channel;
    private final FailureClassifier classifier;
    private final Function<Claimed, SendResult> destination;
    private final Semaphore progress = new Semaphore(0);
    private volatile @Nullable Throwable outage;
    private volatile @Nullable Throwable defect;

    RelayRun(
            OutboxStore store,
            String channel,
            FailureClassifier classifier,
            Function<Claimed, SendResult> destination) {
        this.store = store;
        this.channel = Set.of(channel);
        this.classifier = classifier;
        this.destination = destination;
    }

    static Thread daemon(Runnable task) {
        return Threads.daemon("outbox-test", task);
    }

    /** Returns whether the channel is still available. */
    boolean drain(RelayConfig configured) {
        RelayConfig config = new RelayConfig(
                configured.batchSize(),
                configured.batchBytes(),
                configured.maxHold(),
                NEVER,
                NEVER,
                NEVER,
                1,
                new RelayConfig.Retry(configured.retry().maxAttempts(), NEVER, NEVER),
                configured.policies());
        Relay relay = new Relay(
                store,
                Destinations.all(chains -> (row, result) -> result.accept(deliver(row))),
                channel,
                config,
                new RelayRuntime(RelayRun::daemon, System::nanoTime, () -> 0, classifier, List.of(this)));
        relay.start();
        try {
            for (Set<ShardId> due = store.pending(channel);
                    !due.isEmpty() && outage == null && defect == null;
                    due = store.pending(channel)) {
                relay.wake(due);
                if (progress.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    progress.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            defect = e;
        } finally {
            relay.stop(Duration.ofMinutes(1));
        }
        if (defect != null) {
            throw new IllegalStateException("The relay failed on " + channel + ": " + defect, defect);
        }
        return outage == null;
    }

    private SendResult deliver(Claimed row) {
        try {
            Throwable known = outage;
            SendResult result = known == null ? destination.apply(row) : new SendResult.Refused(known);
            switch (result) {
                case SendResult.Refused nack -> noteOutage(classify(row, nack.cause()), nack.cause());
                case SendResult.Decided nack -> noteOutage(nack.trouble(classify(row, nack.cause())), nack.cause());
                case SendResult.Acked _, SendResult.Aborted _ -> {}
            }
            return result;
        } catch (RuntimeException | Error e) {
            defect = e;
            return new SendResult.Refused(e);
        }
    }

    private Trouble classify(Claimed row, Throwable cause) {
        return classifier.classify(row.event(), RedactedException.original(cause));
    }

    private void noteOutage(Trouble trouble, Throwable cause) {
        if (trouble != Trouble.EVENT && trouble != Trouble.PERMANENT) {
            outage = cause;
            progress.release();
        }
    }

    @Override
    public void settled(ShardId shard, int events) {
        progress.release();
    }

    @Override
    public void postponed(OutboxEvent event, int attempts, Duration delay) {
        progress.release();
    }

    @Override
    public void quarantined(OutboxEvent event, int attempts, String kind) {
        progress.release();
    }

    @Override
    public void storeFailed(Throwable cause) {
        defect = cause;
    }

    @Override
    public void workerFailed(String name, Throwable cause) {
        defect = cause;
    }
}
