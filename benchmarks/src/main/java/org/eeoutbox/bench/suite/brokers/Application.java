package org.eeoutbox.bench.suite.brokers;

import jakarta.enterprise.inject.se.SeContainer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.channel.RelaySettings;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.testing.internal.RelayContainer;
import org.jspecify.annotations.Nullable;

/** The relay with default settings, and its Reactive Messaging channel in Weld SE. */
final class Application implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final SeContainer container;
    private final ChannelExtension channels;
    private final RelaySettings settings;
    private final Destinations destinations;
    private final OutboxStore store;

    Application(OutboxStore store, Map<String, String> channelAttributes) {
        Map<String, String> config = new HashMap<>();
        config.put("outbox.channels", Backlog.CHANNEL);
        channelAttributes.forEach(
                (key, value) -> config.put("mp.messaging.outgoing." + Backlog.CHANNEL + "." + key, value));
        this.store = store;
        container = RelayContainer.start(config);
        channels = container.getBeanManager().getExtension(ChannelExtension.class);
        settings = channels.settings().orElseThrow();
        destinations = channels.destinations(container.getBeanManager().createInstance());
    }

    /** Starts a relay and returns the nanoseconds until it has settled this many events. */
    long drain(int events) throws InterruptedException {
        long begin = System.nanoTime();
        try (RunningRelay relay = startRelay()) {
            relay.await(relay.progress.settled, events, "settle " + events + " events");
            return System.nanoTime() - begin;
        }
    }

    RunningRelay startRelay() {
        return new RunningRelay();
    }

    @Override
    public void close() {
        container.close();
        RelayContainer.releaseConfig();
    }

    /** The waiting thread replaces the server's heartbeat timer. */
    final class RunningRelay implements AutoCloseable {
        private final Progress progress = new Progress();
        private final Relay relay;

        private RunningRelay() {
            RelayRuntime runtime = new RelayRuntime(
                    Thread::new,
                    System::nanoTime,
                    () -> ThreadLocalRandom.current().nextDouble(),
                    channels.classifier(container.getBeanManager().createInstance()),
                    List.of(progress));
            relay = new Relay(store, destinations, Set.of(Backlog.CHANNEL), settings.relay(), runtime);
            relay.start();
        }

        /** Waits until the relay next finds the broker unavailable. */
        void awaitFailedAttempt() throws InterruptedException {
            progress.pauses.drainPermits();
            await(progress.pauses, 1, "report the outage");
        }

        private void await(Semaphore counter, int count, String goal) throws InterruptedException {
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            do {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(
                            "The relay did not " + goal + " within " + TIMEOUT, progress.failure);
                }
                relay.heartbeat();
            } while (!counter.tryAcquire(count, settings.heartbeat().toMillis(), TimeUnit.MILLISECONDS));
        }

        @Override
        public void close() {
            relay.stop(settings.stopGrace());
        }
    }

    private static final class Progress implements RelayListener {
        final Semaphore settled = new Semaphore(0);
        final Semaphore pauses = new Semaphore(0);
        volatile @Nullable Throwable failure;

        @Override
        public void settled(ShardId shard, int events) {
            settled.release(events);
        }

        @Override
        public void paused(String channel, Duration delay, Throwable cause) {
            failure = cause;
            pauses.release();
        }

        @Override
        public void storeFailed(Throwable cause) {
            failure = cause;
        }

        @Override
        public void workerFailed(String channel, Throwable cause) {
            failure = cause;
        }
    }
}
