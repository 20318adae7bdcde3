package org.eeoutbox.relay.delivery.presence;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toUnmodifiableSet;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.ShardId;

/**
 * Reads the pauses that operators have set in the default store, and applies them to a node's consumers. While that store cannot be
 * read, the pauses stay as they were. Thread-safe.
 *
 * <p>Waiting deliveries notice the end of an outage before the heartbeat does. So after an outage they {@linkplain #catchUp read
 * the pauses} themselves, before any call. They also do when the list of {@link OtherNodes}, which the same statement reads, has expired.
 *
 * <p>A pause applies to all tenants and stores. A node that has started during an outage of the default store knows no
 * pauses. Scheduled events that come due during a pause are listed as waiting, and not as pending.
 *
 * <p>On a paused channel that does not park, {@code outbox-kafka} stays in its group. The RabbitMQ and JMS connectors
 * disconnect, because their brokers drop an unacked message after too many timeouts. The node stays ready, and unacked
 * messages come again after the pause, even if their calls had finished.
 */
public final class Pauses implements RelayListener {

    private enum State {
        CURRENT,
        /** The pauses have not been read since the start, or since the store has failed. */
        IN_DOUBT,
        /** The store answers, but its tables are missing, too old or not granted. Deliveries go on without reading the pauses. */
        UNREADABLE
    }

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");

    /** The longest interval between failing reads. They back off because a server's pool logs each connection that it cannot open. */
    private static final long AFTER_FAILURE_NANOS = Duration.ofSeconds(20).toNanos();

    private final List<Subscription> consumers;
    private final OtherNodes nodes;
    private final BooleanSupplier available;
    private final Consumer<Set<String>> beforeWaiting;
    private final BiConsumer<Subscription, Boolean> setPaused;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Runnable onChange = () -> {};
    private volatile Set<String> applied = Set.of();
    private volatile Set<String> foreign = Set.of();
    private volatile State state = State.IN_DOUBT;
    private volatile Object lastOutage = new Object();
    private boolean failing;
    private long failingSince;
    private long retryAt;

    /**
     * Reaches no database.
     *
     * @param available probes the default store
     * @param beforeWaiting gets the channels that a pause is about to stop entirely, and may block for a moment
     */
    public Pauses(
            List<Subscription> consumers,
            OtherNodes nodes,
            BooleanSupplier available,
            Consumer<Set<String>> beforeWaiting,
            BiConsumer<Subscription, Boolean> setPaused) {
        this.consumers = consumers;
        this.nodes = nodes;
        this.available = available;
        this.beforeWaiting = beforeWaiting;
        this.setPaused = setPaused;
    }

    /** Sets what to run when a consumer has been paused or resumed. That runs on any thread, and must not block. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    @Override
    public void storeFailed(Throwable cause) {
        nodes.storeFailed();
        state = State.IN_DOUBT;
    }

    /** The first poll of the default store's relay after an outage reads the pauses before anything is claimed. */
    @Override
    public void looked(Set<ShardId> pending) {
        catchUp();
    }

    /**
     * Reads the pauses at a heartbeat, and returns whether it has. After a failure, the interval doubles. Blocks while the
     * database does.
     */
    boolean refresh(long now) {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            if (failing && now - retryAt < 0) {
                return false;
            }
            if (read()) {
                return true;
            }
            failingSince = failing ? failingSince : now;
            failing = true;
            if (state == State.UNREADABLE) {
                retryAt = now + AFTER_FAILURE_NANOS;
            } else {
                state = State.IN_DOUBT;
                retryAt = now + Math.min(now - failingSince, AFTER_FAILURE_NANOS);
            }
            return false;
        } finally {
            lock.unlock();
        }
    }

    public boolean isInDoubt() {
        return state == State.IN_DOUBT || (state == State.CURRENT && nodes.isExpired());
    }

    /** Reads the pauses if they may be outdated. Returns false if the store is still unavailable. Concurrent callers share one attempt. */
    public boolean catchUp() {
        if (!isInDoubt()) {
            return true;
        }
        Object outage = lastOutage;
        lock.lock();
        try {
            if (isInDoubt() && outage.equals(lastOutage)) {
                state = State.IN_DOUBT;
                readOrFindCause();
            }
            return state != State.IN_DOUBT;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reads the pauses, or tells an outage from unreadable tables. Reads again after the probe, since the store may have just
     * come back.
     */
    private void readOrFindCause() {
        if (read() || !isInDoubt()) {
            return;
        }
        if (!available.getAsBoolean()) {
            lastOutage = new Object();
        } else if (!read()) {
            state = State.UNREADABLE;
        }
    }

    private boolean read() {
        Optional<Set<String>> paused;
        try {
            paused = nodes.poll();
        } catch (RuntimeException e) {
            nodes.storeFailed();
            // An application may consume without any tables. Code that needs the tables reports an outage.
            LOG.log(System.Logger.Level.DEBUG, "Could not read the consumers' pauses.", e);
            return false;
        }
        paused.ifPresent(this::apply);
        state = paused.isPresent() ? State.CURRENT : State.UNREADABLE;
        failing &= paused.isEmpty();
        return paused.isPresent();
    }

    private void apply(Set<String> paused) {
        Set<String> aboutToWait = waiting(paused);
        aboutToWait.removeAll(waiting(applied));
        beforeWaiting.accept(aboutToWait);
        Set<String> before = applied;
        applied = consumers.stream()
                .map(Subscription::ownChannel)
                .filter(paused::contains)
                .collect(toUnmodifiableSet());
        Set<String> others = new HashSet<>(paused);
        for (Subscription own : consumers) {
            boolean wanted = paused.contains(own.ownChannel());
            others.remove(own.ownChannel());
            if (wanted != before.contains(own.ownChannel())) {
                setPaused.accept(own, wanted);
                String events = own.parks() ? "Its events are parked" : "The whole channel waits";
                (wanted ? ConsumerLog.PAUSED : ConsumerLog.RESUMED).log(null, own.consumer(), own.channel(), events);
            }
        }
        others.removeIf(name -> lookalikes(name).isEmpty());
        others.stream().filter(name -> !foreign.contains(name)).forEach(this::warnOfForeignPause);
        foreign = others;
        if (!applied.equals(before)) {
            onChange.run();
        }
    }

    /** Returns this node's consumers that may have replaced a paused one, because they have its channel or its name. */
    private List<Subscription> lookalikes(String paused) {
        return consumers.stream()
                .filter(own -> ParkingChannel.holds(paused, Optional.of(own.channel()), Optional.empty())
                        || ParkingChannel.holds(paused, Optional.empty(), Optional.of(own.consumer())))
                .toList();
    }

    private void warnOfForeignPause(String paused) {
        ParkingChannel absent = ParkingChannel.parse(paused).orElseThrow();
        String own = lookalikes(paused).stream()
                .map(each -> "'" + each.consumer() + "' of '" + each.channel() + "'")
                .collect(joining(", "));
        ConsumerLog.FOREIGN_PAUSE.log(null, absent.consumer(), absent.channel(), own);
    }

    /** Whether a similar consumer of another deployment is paused. */
    boolean hasForeignPause() {
        return !foreign.isEmpty();
    }

    public boolean isPaused(String channel, String consumer) {
        return stops(Parking.channel(channel, consumer));
    }

    /** Whether a pause keeps the relay from claiming a channel. */
    public boolean stops(String channel) {
        return among(applied).anyMatch(each -> each.stoppedByPause().contains(channel));
    }

    /** Returns the channels that a pause has stopped entirely. */
    public Set<String> waitingChannels() {
        return waiting(applied);
    }

    private Set<String> waiting(Set<String> paused) {
        return among(paused)
                .filter(each -> !each.parks())
                .map(Subscription::channel)
                .collect(toCollection(HashSet::new));
    }

    private Stream<Subscription> among(Set<String> paused) {
        return paused.isEmpty()
                ? Stream.empty()
                : consumers.stream().filter(each -> paused.contains(each.ownChannel()));
    }
}
