package org.eeoutbox.relay.delivery;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableSet;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.PauseReader;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.relay.delivery.peers.Peers;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.ShardId;

/**
 * Reports a node's consumers to the default store, and applies the pauses that operators have set there. While that store cannot be
 * read, the pauses stay as they were. Thread-safe.
 *
 * <p>A pause applies to all tenants and stores. A node that has started during an outage of the default store knows no
 * pauses. Scheduled events that come due during a pause are listed as waiting, and not as pending.
 *
 * <p>On a paused channel that does not park, {@code outbox-kafka} stays in its group. The RabbitMQ and JMS connectors
 * disconnect, because their brokers drop an unacked message after too many timeouts. The node stays ready, and unacked
 * messages come again after the pause, even if their calls had finished.
 */
public final class Pauses {

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final Duration RENEWAL = Duration.ofMinutes(10);

    /**
     * The delay before a failed report of this node's consumers is retried. It is long because a server's pool logs
     * each connection that it cannot open.
     */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(20);

    /**
     * How often this node reports its consumers while a similar consumer of another deployment is paused. The reports
     * show operators that this node keeps delivering.
     */
    private static final Duration BESIDE_FOREIGN_PAUSE = Duration.ofSeconds(5);

    private final List<ChannelDeliveries> channels;
    private final Map<Subscription, Recipient> consumers = new LinkedHashMap<>();
    private final StoreHandle store;
    private final Consumer<Set<String>> beforeWaiting;
    private final PauseReader reader;
    private final ReentrantLock reporting = new ReentrantLock();
    private volatile Runnable onChange = () -> {};
    private volatile Set<String> foreign = Set.of();
    private boolean begun;
    private boolean reported;
    private long reportedAt;

    /**
     * Connects the given channels' consumers to the pauses in a store.
     *
     * @param beforeWaiting gets the channels that a pause is about to stop entirely, and may block for a moment
     */
    Pauses(List<ChannelDeliveries> channels, StoreHandle store, Peers peers, Consumer<Set<String>> beforeWaiting) {
        this.channels = channels;
        this.store = store;
        this.beforeWaiting = beforeWaiting;
        this.reader = new PauseReader(store, peers, this::apply);
        for (ChannelDeliveries events : channels) {
            events.pauseCheck().use(reader);
            ConsumerChannel channel = events.channel();
            for (Recipient each : events.recipients()) {
                consumers.put(
                        new Subscription(channel.name(), each.name(), channel.isLocal(), each.parking() != null), each);
            }
        }
    }

    /** Sets what to run when a consumer has been paused or resumed. That runs on any thread, and must not block. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /** Listens to the default store's relay, so that its first poll after an outage reads the pauses before anything is claimed. */
    public RelayListener storeListener() {
        return new RelayListener() {
            @Override
            public void storeFailed(Throwable cause) {
                reader.doubt();
            }

            @Override
            public void looked(Set<ShardId> pending) {
                reader.catchUp();
            }
        };
    }

    /**
     * Reads the pauses and reports this node's consumers, when due. To be called at each heartbeat. May block on the
     * database.
     *
     * @param now the monotonic time in nanoseconds
     * @return whether the pauses could be read
     */
    public boolean refresh(long now) {
        boolean read = reader.refresh(now);
        if (read && reporting.tryLock()) {
            try {
                reportIfDue(now);
            } finally {
                reporting.unlock();
            }
        }
        return read;
    }

    private void reportIfDue(long now) {
        Duration renewal = foreign.isEmpty() ? RENEWAL : BESIDE_FOREIGN_PAUSE;
        if (begun && now - reportedAt < (reported ? renewal : AFTER_FAILURE).toNanos()) {
            return;
        }
        begun = true;
        reportedAt = now;
        try {
            store.parking().get().report(List.copyOf(consumers.keySet()));
            reported = true;
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Could not report this node's consumers.", e);
            reported = false;
        }
    }

    private void apply(Set<String> paused) {
        beforeWaiting.accept(aboutToWait(paused));
        boolean changed = false;
        Set<String> others = new HashSet<>(paused);
        for (Map.Entry<Subscription, Recipient> each : consumers.entrySet()) {
            Subscription own = each.getKey();
            boolean wanted = paused.contains(own.ownChannel());
            others.remove(own.ownChannel());
            if (wanted != each.getValue().isPaused()) {
                each.getValue().setPaused(wanted);
                changed = true;
                String events = own.parks() ? "Its events are parked" : "The whole channel waits";
                (wanted ? ConsumerLog.PAUSED : ConsumerLog.RESUMED).log(null, own.consumer(), own.channel(), events);
            }
        }
        others.removeIf(name -> lookalikes(name).isEmpty());
        others.stream().filter(name -> !foreign.contains(name)).forEach(this::warnOfForeignPause);
        foreign = others;
        if (changed) {
            onChange.run();
        }
    }

    /** Returns this node's consumers that may have replaced a paused one, because they have its channel or its name. */
    private List<Subscription> lookalikes(String paused) {
        return consumers.keySet().stream()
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

    public boolean isPaused(String channel, String consumer) {
        return stops(Parking.channel(channel, consumer));
    }

    /** Whether a pause keeps the relay from claiming a channel. */
    public boolean stops(String channel) {
        return consumers.entrySet().stream()
                .anyMatch(each -> each.getValue().isPaused()
                        && each.getKey().stoppedByPause().contains(channel));
    }

    private Set<String> aboutToWait(Set<String> paused) {
        return channels.stream()
                .filter(each -> !each.isPaused() && !each.channel().settings().parks())
                .filter(each -> each.recipients().stream()
                        .anyMatch(consumer ->
                                paused.contains(Parking.channel(each.channel().name(), consumer.name()))))
                .map(each -> each.channel().name())
                .collect(toUnmodifiableSet());
    }

    /** Returns the incoming channels that a pause has stopped entirely, by the names that their connectors use. */
    public Set<String> waitingChannels() {
        return channels.stream()
                .filter(ChannelDeliveries::isPaused)
                .flatMap(each -> each.channel().incomingName().stream())
                .collect(toUnmodifiableSet());
    }
}
