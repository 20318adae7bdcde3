package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.relay.engine.ConsumerNack;
import org.eeoutbox.relay.engine.Destination;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;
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
    private final Function<Claimed, Optional<Throwable>> destination;
    private final Semaphore progress = new Semaphore(0);
    private volatile @Nullable Throwable outage;
    private volatile @Nullable Throwable defect;

    /** The destination returns the cause of a nack, or nothing for an ack. */
    RelayRun(
            OutboxStore store,
            String channel,
            FailureClassifier classifier,
            Function<Claimed, Optional<Throwable>> destination) {
        this.store = store;
        this.channel = Set.of(channel);
        this.classifier = classifier;
        this.destination = destination;
    }

    static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "outbox-test");
        thread.setDaemon(true);
        return thread;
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
                new ByClaim(),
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

    /** Takes each event with its claim, which knows how many attempts it has used. */
    private final class ByClaim implements Publisher, Destination {
        @Override
        public CompletionStage<Void> publish(OutboxEvent event) {
            throw new IllegalStateException("The event was sent outside its claim.");
        }

        @Override
        public Destination destination(String name) {
            return this;
        }

        @Override
        public Optional<Sends> open(Supplier<List<List<Claimed>>> chains) {
            Map<UUID, Claimed> rows = new HashMap<>();
            chains.get()
                    .forEach(chain -> chain.forEach(row -> rows.put(row.event().id(), row)));
            return Optional.of(new Sends() {
                @Override
                public CompletionStage<Void> send(OutboxEvent event) {
                    return deliver(requireNonNull(rows.get(event.id())));
                }

                @Override
                public void claimEnds() {}
            });
        }
    }

    private CompletionStage<Void> deliver(Claimed row) {
        try {
            Optional<Throwable> nack = Optional.ofNullable(outage).or(() -> destination.apply(row));
            if (nack.isEmpty()) {
                return CompletableFuture.completedStage(null);
            }
            Trouble trouble = classify(row.event(), nack.get());
            if (trouble != Trouble.EVENT && trouble != Trouble.PERMANENT) {
                outage = nack.get();
                progress.release();
            }
            return CompletableFuture.failedStage(nack.get());
        } catch (RuntimeException | Error e) {
            defect = e;
            return CompletableFuture.failedStage(e);
        }
    }

    /** As the engine does. */
    private Trouble classify(OutboxEvent event, Throwable failure) {
        if (!(failure instanceof ConsumerNack nack)) {
            return classifier.classify(event, RedactedException.original(failure));
        }
        return nack.trouble(classifier.classify(event, RedactedException.original(requireNonNull(nack.getCause()))));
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
