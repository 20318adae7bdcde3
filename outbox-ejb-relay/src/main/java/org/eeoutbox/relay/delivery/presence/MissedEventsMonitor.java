package org.eeoutbox.relay.delivery.presence;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.MissedEvents.Delivered;
import org.eeoutbox.internal.consumer.MissedEvents.Events;
import org.eeoutbox.internal.consumer.MissedEvents.Gap;
import org.eeoutbox.internal.consumer.MissedEvents.Interest;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.relay.StopTask;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.jspecify.annotations.Nullable;

/**
 * Detects events that new consumers miss during a rolling deployment, where no copies are parked for them.
 * Remembers when this node last delivered each
 * event type, and compares that with the consumers of newer nodes. Logs the events that were missed on this node's
 * channels, whichever node delivered them. Thread-safe.
 */
public final class MissedEventsMonitor {
    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final LogMessage MISSED =
            () -> new LogMessage.Definition("org.eeoutbox.consumer", 386, Level.WARNING, "%s%s");

    private static final Duration WHILE_DELIVERING = Duration.ofSeconds(2);
    private static final Duration WHILE_IDLE = Duration.ofSeconds(20);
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
    private final LongSupplier clock;
    private final OtherNodes nodes;
    private volatile long startNanos = System.nanoTime();
    private final Map<Delivered, Long> delivered = new ConcurrentHashMap<>();
    private volatile boolean hasNewDeliveries;
    private volatile List<Gap> gaps = List.of();
    private volatile boolean working;
    private volatile boolean stopped;

    // The following fields are guarded by this object.
    private final Map<List<Object>, Instant> loggedUntil = new HashMap<>();
    private @Nullable Instant started;
    private long announcedAt;
    private @Nullable MissedEvents missedEvents;

    MissedEventsMonitor(Supplier<MissedEvents> table, List<Interest> own, OtherNodes nodes, LongSupplier nanoClock) {
        this.nodes = nodes;
        this.table = table;
        this.own = own;
        this.channels = own.stream().map(each -> each.events().channel()).collect(Collectors.toSet());
        this.clock = nanoClock;
    }

    /** Notes a delivered or replayed event, with the other nodes' consumers that have got a copy of it or did not need one. */
    public void delivered(ConsumerChannel channel, Envelope event, Set<String> satisfied) {
        if (!channels.contains(channel.name())) {
            return;
        }
        String type = channel.typeOf(event);
        Delivered key = new Delivered(
                new Events(channel.name(), type.length() <= MissedEvents.MAX_TYPE ? type : ""), satisfied);
        if (delivered.size() < MAX_TYPES || delivered.containsKey(key)) {
            delivered.put(key, System.nanoTime());
            hasNewDeliveries = true;
        }
    }

    /** Whether the last check has found a consumer of a channel that has missed events. */
    public boolean hasGap(String channel) {
        return gapsOf(channel).anyMatch(gap -> !gap.mayBeRename());
    }

    /** Whether the last check has found a consumer of a channel that has missed events, unless it is another one renamed. */
    public boolean hasPossibleRename(String channel) {
        return gapsOf(channel).anyMatch(Gap::mayBeRename);
    }

    private Stream<Gap> gapsOf(String channel) {
        return gaps.stream().filter(gap -> gap.report().channel().equals(channel));
    }

    /** How long the next {@link #check} may wait. */
    Duration interval() {
        return hasNewDeliveries && working ? WHILE_DELIVERING : WHILE_IDLE;
    }

    /** Renews this node's rows if that is due, and checks for missed events. Blocks while the database does, and throws if that fails. */
    synchronized void check() {
        if (!stopped && !own.isEmpty()) {
            compare();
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

    private synchronized void withdraw() {
        try {
            if (hasNewDeliveries) {
                compare();
            }
            missedEvents().withdraw(own);
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "Could not record that this node's consumers have stopped.", e);
        }
    }

    private MissedEvents missedEvents() {
        if (missedEvents == null) {
            missedEvents = table.get();
        }
        return missedEvents;
    }

    private void compare() {
        try {
            long checkedAt = clock.getAsLong();
            if (started == null || checkedAt - announcedAt >= Liveness.CONSUMER_RENEWAL.toNanos()) {
                started = missedEvents().announce(own, started, startNanos);
                announcedAt = checkedAt;
            }
            hasNewDeliveries = false;
            Map<Delivered, Long> untilNow = new HashMap<>();
            delivered.forEach((events, time) -> untilNow.merge(withOtherApplications(events), time, Math::max));
            for (NodeDescription node = nodes.nextVanished(); node != null; node = nodes.nextVanished()) {
                missedEvents().withdraw(interestsOf(node));
            }
            gaps = missedEvents().compare(own, started, untilNow);
            gaps.forEach(gap -> log(gap.report()));
            working = true;
        } catch (RuntimeException e) {
            working = false;
            throw e;
        }
    }

    /**
     * Another application gets a copy of each event under one of its names, so only its own nodes can tell a gap from a rename. A
     * report from here would advise a catch-up that repeats the effects of the other name.
     */
    private Delivered withOtherApplications(Delivered events) {
        Set<String> satisfied = new HashSet<>(events.satisfied());
        nodes.runningOrStopping(events.events().channel()).independent().forEach(satisfied::add);
        return new Delivered(events.events(), satisfied);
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
