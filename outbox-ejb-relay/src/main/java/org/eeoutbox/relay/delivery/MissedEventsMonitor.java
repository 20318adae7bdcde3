package org.eeoutbox.relay.delivery;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.MissedEvents.Delivered;
import org.eeoutbox.internal.consumer.MissedEvents.Events;
import org.eeoutbox.internal.consumer.MissedEvents.Interest;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.payload.Subtypes;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.relay.StopTask;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.delivery.peers.ChannelPeers;
import org.eeoutbox.relay.delivery.peers.Peers;
import org.eeoutbox.relay.engine.RelayListener;
import org.jspecify.annotations.Nullable;

/**
 * Detects events that new consumers miss during a rolling deployment, where no copies are parked for them.
 * Remembers when this node last delivered each
 * event type, and compares that with the consumers of newer nodes. Logs the events that were missed on this node's
 * channels, whichever node delivered them. Thread-safe.
 */
final class MissedEventsMonitor implements RelayListener, CallObserver {
    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final LogMessage MISSED =
            () -> new LogMessage.Definition("org.eeoutbox.consumer", 386, Level.WARNING, "%s%s");

    private static final Duration WHILE_DELIVERING = Duration.ofSeconds(2);
    private static final Duration WHILE_IDLE = Duration.ofSeconds(20);
    private static final Duration RENEWAL = Duration.ofMinutes(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    /**
     * How much a period of missed events may grow before it is logged again, so that the logged catch-up command always
     * covers it.
     */
    private static final Duration GROWTH = Duration.ofMinutes(5);

    /** The maximum number of event types to track, since {@code Outbox.append} accepts any type. */
    private static final int MAX_TYPES = 10_000;

    private final Supplier<MissedEvents> table;
    private final List<Interest> own;
    private final Set<String> channels;
    private final Set<String> localChannels;
    private final LongSupplier clock;
    private final Peers peers;
    private volatile long startNanos = System.nanoTime();
    private final Map<Delivered, Long> delivered = new ConcurrentHashMap<>();
    private volatile boolean hasNewDeliveries;
    private volatile boolean working;
    private volatile boolean stopped;

    private final ReentrantLock lock = new ReentrantLock();

    // The following fields are guarded by the lock.
    private final Map<List<Object>, Instant> loggedUntil = new HashMap<>();
    private @Nullable Instant started;
    private long announcedAt;
    private long checkedAt;
    private @Nullable MissedEvents missedEvents;

    MissedEventsMonitor(Supplier<MissedEvents> table, List<Interest> own, Peers peers, LongSupplier nanoClock) {
        this.peers = peers;
        this.table = table;
        this.own = own;
        this.channels = own.stream().map(each -> each.events().channel()).collect(Collectors.toSet());
        this.localChannels = own.stream()
                .filter(each -> each.transport() == MissedEvents.Transport.LOCAL)
                .map(each -> each.events().channel())
                .collect(Collectors.toSet());
        this.clock = nanoClock;
        this.checkedAt = clock.getAsLong() - WHILE_IDLE.toNanos();
    }

    @Override
    public void acked(OutboxEvent event, long nanos) {
        if (localChannels.contains(event.channel())) {
            note(
                    new Events(event.channel(), event.message().type()),
                    () -> EventMetadata.of(Map.of(), event.message().headers()));
        }
    }

    @Override
    public Ending started(Call call) {
        return failure -> {};
    }

    @Override
    public void consumed(ConsumerChannel channel, Envelope event) {
        if (channels.contains(channel.name())) {
            String type = channel.typeOf(event);
            note(new Events(channel.name(), type.length() <= MissedEvents.MAX_TYPE ? type : ""), event::metadata);
        }
    }

    private void note(Events events, Supplier<EventMetadata> metadata) {
        ChannelPeers others = peers.running(events.channel());
        Set<String> satisfied = others.differ()
                ? others.owed(events.type(), Subtypes.of(metadata.get())).satisfied()
                : Set.of();
        Delivered key = new Delivered(events, satisfied);
        if (delivered.size() < MAX_TYPES || delivered.containsKey(key)) {
            delivered.put(key, System.nanoTime());
            hasNewDeliveries = true;
        }
    }

    /** Counts a replayed event as a delivery, since a new consumer misses it again if an old node delivers it. */
    @Override
    public void replayed(OutboxEvent event, long nanos) {
        acked(event, nanos);
    }

    /**
     * Checks for missed events if the interval has passed and no other thread is checking. May block on the database.
     */
    void checkIfDue() {
        if (lock.tryLock()) {
            try {
                Duration interval = hasNewDeliveries && working ? WHILE_DELIVERING : WHILE_IDLE;
                if (!stopped && clock.getAsLong() - checkedAt >= interval.toNanos()) {
                    check();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /**
     * Records this node's last deliveries and its shutdown. Waits only briefly, so that an unresponsive database cannot
     * delay the stop. Starts its own thread, since a stopping server may supply none.
     */
    void finish() {
        boolean first = !stopped;
        stopped = true;
        if (first && working) {
            StopTask.run(this::withdraw, STOP_TIMEOUT);
        }
    }

    /** Moves the time from which this node's consumers expect every event. To be called before the first check. */
    void startsNow() {
        startNanos = System.nanoTime();
    }

    private void withdraw() {
        lock.lock();
        try {
            if (hasNewDeliveries) {
                check();
            }
            missedEvents().withdraw(own);
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "Could not record that this node's consumers have stopped.", e);
        } finally {
            lock.unlock();
        }
    }

    private MissedEvents missedEvents() {
        if (missedEvents == null) {
            missedEvents = table.get();
        }
        return missedEvents;
    }

    private void check() {
        try {
            checkedAt = clock.getAsLong();
            if (started == null || checkedAt - announcedAt >= RENEWAL.toNanos()) {
                started = missedEvents().announce(own, started, startNanos);
                announcedAt = checkedAt;
            }
            if (started != null) {
                hasNewDeliveries = false;
                Map<Delivered, Long> untilNow = Map.copyOf(delivered);
                for (NodeDescription node = peers.nextVanished(); node != null; node = peers.nextVanished()) {
                    missedEvents().withdraw(interestsOf(node));
                }
                missedEvents().compare(own, started, untilNow).forEach(this::log);
            }
            working = started != null;
        } catch (RuntimeException e) {
            working = false;
            LOG.log(Level.DEBUG, "Could not compare this node's consumers with those of other nodes.", e);
        }
    }

    /** Names a killed node's rows, which would otherwise show its consumers as running for half an hour. */
    private static List<Interest> interestsOf(NodeDescription node) {
        List<Interest> interests = new ArrayList<>();
        for (DescribedConsumer consumer : node.consumers()) {
            for (DescribedConsumer.TakenType taken : consumer.types()) {
                var events = new Events(
                        consumer.source().channel(), taken.type().isEmpty() ? MissedEvents.ANY_TYPE : taken.type());
                interests.add(new Interest(
                        events,
                        consumer.name(),
                        consumer.inbox().idempotent(),
                        MissedEvents.Transport.BROKER,
                        Set.of()));
            }
        }
        return interests;
    }

    private void log(ConsumerGap gap) {
        List<Object> key = List.of(gap.channel(), gap.consumer(), gap.type(), gap.from());
        Instant logged = loggedUntil.get(key);
        if (channels.contains(gap.channel()) && (logged == null || gap.until().isAfter(logged.plus(GROWTH)))) {
            loggedUntil.put(key, gap.until());
            MISSED.log(gap.explanation(), gap.command().map(line -> " " + line).orElse(""));
        }
    }
}
