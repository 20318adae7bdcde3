package org.eeoutbox.relay.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Publishes committed events: at least once, and the first deliveries of one aggregate's events in order.
 *
 * <p>A relay sleeps until {@link #wake} or {@link #heartbeat} tells it where work is. Each channel has threads of its
 * own, so that a slow one stops no other. Started once and stopped once; safe for use by several threads.
 *
 * <p>A relay serves one store. Each further store has a {@link #sibling}.
 */
public final class Relay {

    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);
    private static final long VISIBLE_NANOS = 30_000_000;
    private static final Duration INTERRUPT_TIME = Duration.ofSeconds(1);

    private final OutboxStore store;
    private final StoreHealth health;
    private final Listeners listeners;
    private final RelayFamily family;
    private final RelayRuntime runtime;
    private final LongSupplier clock;
    private final StopSignal stop = new StopSignal();
    private final Map<String, Channel> channels = new HashMap<>();
    private final List<WorkerThread> workers = new ArrayList<>();
    private final AtomicBoolean started = new AtomicBoolean();
    private final ReentrantLock beat = new ReentrantLock();
    private volatile boolean running;
    private volatile boolean open;

    /**
     * Makes a relay that does nothing yet. Once started, its workers keep their threads.
     *
     * @param store the outbox tables
     * @param destinations the way out
     * @param channels which channels to serve
     * @param config how
     * @param runtime threads, time, randomness, and who is told
     */
    public Relay(
            OutboxStore store,
            Destinations destinations,
            Set<String> channels,
            RelayConfig config,
            RelayRuntime runtime) {
        this(store, destinations, new RelayFamily(channels, destinations, config), runtime, (Runnable) null);
    }

    /**
     * Creates the first relay of a family, which does nothing yet.
     *
     * @param demand runs, on any thread and perhaps under a lock, when {@link #startWorkers} has something to do. With it, a
     *     worker has a thread only while it has work; if it is null, the workers keep their threads.
     */
    public Relay(
            OutboxStore store,
            Destinations destinations,
            RelayFamily family,
            RelayRuntime runtime,
            @Nullable Runnable demand) {
        this(store, destinations, family, runtime, new Worker.Role(demand, /* ofSibling= */ false));
        channels.values().forEach(channel -> channel.destination().onCapacity(channel.shared()::capacityGrew));
    }

    private Relay(
            OutboxStore store, Destinations destinations, RelayFamily family, RelayRuntime runtime, Worker.Role role) {
        RelayConfig config = family.config;
        this.store = store;
        this.family = family;
        this.runtime = runtime;
        this.clock = runtime.nanoClock();
        this.listeners = new Listeners(runtime.listeners());
        this.health = new StoreHealth(listeners, clock, config.maxDelay());
        Backoff backoff =
                new Backoff(config.minDelay().toNanos(), config.maxDelay().toNanos(), runtime.random());
        RelayConfig.Retry retry = config.retry();
        Failures failures = new Failures(
                runtime.classifier(),
                config,
                new Backoff(retry.minDelay().toNanos(), retry.maxDelay().toNanos(), runtime.random()));
        RelayContext context = new RelayContext(
                store, health, destinations, config, clock, backoff, failures, listeners, stop, family.memory);
        for (String name : family.channels.keySet()) {
            Channel channel = new Channel(
                    name, destinations.byChannel().apply(name), family.channels.get(name), backoff, listeners);
            this.channels.put(name, channel);
            channel.destination().onStored(shard -> wake(Set.of(shard)));
            if (family.opened.contains(name)) {
                for (int i = 0; i < config.workers(); i++) {
                    workers.add(new WorkerThread(new Worker(channel, context, runtime, role)));
                }
            } else {
                // Only an operator's request comes here, so the worker never keeps its thread.
                workers.add(new WorkerThread(new Worker(channel, context, runtime, role.onDemand())));
            }
        }
        store.offer(destinations.consumers());
        store.offerTypes(destinations.types());
        store.offerNamesWithoutInbox(destinations.namesWithoutInbox());
    }

    /**
     * Creates the relay of another store, which shares each channel's rate limit and capacity with this one. It has threads
     * only while it has work. Its owner calls {@link #poll} and {@link #startWorkers} instead of {@link #start} and
     * {@link #heartbeat}.
     *
     * @param demand runs, on any thread and perhaps under a lock, when {@link #startWorkers} has something to do
     */
    public Relay sibling(OutboxStore tables, Destinations sink, RelayRuntime own, Runnable demand) {
        Relay sibling = new Relay(tables, sink, family, own, new Worker.Role(demand, /* ofSibling= */ true));
        sibling.started.set(true);
        sibling.running = true;
        return sibling;
    }

    /** The channels that it serves. */
    public Set<String> channels() {
        return family.opened;
    }

    /**
     * Opens the store and starts the threads. If the database is away, it is opened by a later heartbeat.
     *
     * @throws org.eeoutbox.OutboxConfigurationException if the tables do not fit; nothing is started then
     * @throws IllegalStateException if the relay was started before
     */
    public void start() {
        if (!started.compareAndSet(false, true)) {
            throw new IllegalStateException("A relay cannot be restarted; create a new one.");
        }
        beat.lock();
        try {
            tryToOpen();
            running = true;
            for (WorkerThread each : workers) {
                if (each.worker.needsThread()) {
                    each.startUnlessRunning(runtime.threads());
                }
            }
        } catch (RuntimeException e) {
            stop.request(clock.getAsLong());
            workers.forEach(each -> each.worker.ring());
            throw e;
        } finally {
            beat.unlock();
        }
    }

    private void tryToOpen() {
        try {
            open();
        } catch (OutboxStoreException e) {
            health.failed(e);
        }
    }

    private void open() {
        store.open(channels());
        runtime.backpressure().pacer().open(store);
        open = true;
    }

    /**
     * Looks for work that nobody has told of, in one round trip to the database, and replaces threads that have died.
     * To be called about once a second. Throws nothing but a {@link VirtualMachineError}; a call during another one does
     * nothing.
     */
    public void heartbeat() {
        heartbeat(true);
    }

    /** The same, but it does not reach the database unless {@code poll} is set. */
    public void heartbeat(boolean poll) {
        if (!running || !beat.tryLock()) {
            return;
        }
        try {
            if (!stop.requested()) {
                channels.values().forEach(this::checkDestination);
                startWorkers();
                if (poll) {
                    look();
                }
            }
        } finally {
            beat.unlock();
        }
    }

    private void checkDestination(Channel channel) {
        try {
            channel.destination().heartbeat();
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            listeners.tell(each -> each.workerFailed(channel.name(), e));
        }
    }

    private void look() {
        try {
            poll();
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            // Drivers and pools throw errors too, and the next heartbeat has to come.
            health.failed(e);
        }
    }

    /**
     * Opens the store if necessary, and wakes the shards that have work. Throws whatever the store throws.
     *
     * @return whether there are any
     */
    public boolean poll() {
        if (!open) {
            open();
        }
        Set<String> active = new HashSet<>(channels.keySet());
        active.removeIf(name -> channels.get(name).destination().isPaused());
        Set<ShardId> pending = store.pending(active);
        health.looked(!pending.isEmpty());
        listeners.tell(each -> each.looked(pending));
        wake(pending);
        return !pending.isEmpty();
    }

    /**
     * Starts a thread for each worker that needs one. Never reaches the store. Call it on demand, and also regularly, since a
     * thread may die.
     *
     * @return whether any worker is at work
     */
    public boolean startWorkers() {
        boolean any = false;
        for (WorkerThread each : workers) {
            if (each.worker.needsThread() && !stop.requested()) {
                any = true;
                try {
                    each.startUnlessRunning(runtime.threads());
                } catch (RuntimeException e) {
                    listeners.tell(listener -> listener.workerFailed(each.worker.channel(), e));
                }
            }
        }
        return any;
    }

    /**
     * Tells that events were committed. Cheap, never waits for the database or a broker, and throws nothing: made for
     * the thread that has just committed them.
     *
     * @param shards where; those of channels that this relay does not serve are passed over
     */
    public void wake(Set<ShardId> shards) {
        ring(shards, ShardQueue::ring);
    }

    /**
     * Tells what stands in the database's log. That has a commit before other sessions see its rows, by the time that a
     * standby takes, if one is waited for: so the relay looks now and a moment later. If the store could not be opened yet, it does that first, on the caller's
     * thread: the log shows that the tables are there. Otherwise as {@link #wake}.
     *
     * @param shards where events were committed
     */
    public void wakeByLog(Set<ShardId> shards) {
        if (!open) {
            heartbeat();
        }
        long later = clock.getAsLong() + VISIBLE_NANOS;
        ring(shards, (queue, shard) -> queue.ringTwice(shard, later));
    }

    private void ring(Set<ShardId> shards, BiConsumer<ShardQueue, ShardId> bell) {
        if (!open || stop.requested()) {
            return;
        }
        for (ShardId shard : shards) {
            Channel channel = channels.get(shard.channel());
            if (channel != null) {
                bell.accept(channel.queue(), shard);
            }
        }
    }

    /**
     * Stops: nothing is claimed or sent from here on, what is confirmed within the grace is settled, the rest stays
     * pending. Returns when the threads have ended, a few seconds after the grace at the latest. A second call waits
     * likewise.
     *
     * @param grace how long to wait for the broker's answers
     */
    public void stop(Duration grace) {
        stop(List.of(this), grace);
    }

    /** Stops several relays within one grace period. */
    public static void stop(List<Relay> relays, Duration grace) {
        List<WorkerThread> workers = new ArrayList<>();
        for (Relay relay : relays) {
            if (relay.running) {
                if (!relay.stop.requested()) {
                    relay.stop.request(relay.clock.getAsLong() + grace.toNanos());
                }
                workers.addAll(relay.workers);
            }
        }
        workers.forEach(each -> each.worker.ring());
        if (!ended(workers, grace.plus(SETTLE_TIME))) {
            // A worker hangs in a driver or a connector: this is the only way to reach it.
            workers.forEach(WorkerThread::interrupt);
            ended(workers, INTERRUPT_TIME);
        }
    }

    private static boolean ended(List<WorkerThread> workers, Duration patience) {
        long until = System.nanoTime() + patience.toNanos();
        boolean all = true;
        for (WorkerThread each : workers) {
            all &= each.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime())));
        }
        return all;
    }
}
