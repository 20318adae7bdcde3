package org.eeoutbox.relay.delivery;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.Recipient;

/**
 * Reports a node's consumers to the default store, and applies the pauses that operators have set there. While that store cannot be
 * read, the pauses stay as they were. One thread at a time may refresh it, and any may read it.
 */
public final class Pauses {

    private static final System.Logger LOG = Log.named("org.eeoutbox.consumer");
    private static final Duration RENEWAL = Duration.ofMinutes(10);

    /** A server's pool logs each connection that it cannot open. */
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(20);

    /** The tables may be migrated while the node runs. */
    private static final Duration AFTER_OLD_TABLES = Duration.ofMinutes(1);

    private final List<ChannelDeliveries> channels;
    private final Map<Subscription, Recipient> consumers = new LinkedHashMap<>();
    private final Supplier<Parking> store;
    private boolean begun;
    private long readAt;
    private long reportAt;

    Pauses(List<ChannelDeliveries> channels, Supplier<Parking> store) {
        this.channels = channels;
        this.store = store;
        for (ChannelDeliveries events : channels) {
            ConsumerChannel channel = events.channel();
            for (Recipient each : events.recipients()) {
                consumers.put(
                        new Subscription(channel.name(), each.name(), channel.isLocal(), each.hold() != null), each);
            }
        }
    }

    /** Returns whether a consumer was paused or resumed. Blocks while the database does. The time is in monotonic nanoseconds. */
    public boolean refresh(long now) {
        if (!begun) {
            begun = true;
            readAt = now;
            reportAt = now;
        }
        if (now - readAt < 0) {
            return false;
        }
        boolean changed = false;
        try {
            Optional<Set<String>> paused = store.get().paused();
            if (paused.isEmpty()) {
                readAt = now + AFTER_OLD_TABLES.toNanos();
                return false;
            }
            changed = apply(paused.get());
            if (now - reportAt >= 0) {
                store.get().report(List.copyOf(consumers.keySet()));
                reportAt = now + RENEWAL.toNanos();
            }
        } catch (RuntimeException e) {
            // An application may consume without any tables. An outage is reported by those who need them.
            LOG.log(System.Logger.Level.DEBUG, "Could not refresh the consumers' pauses.", e);
            readAt = now + AFTER_FAILURE.toNanos();
        }
        return changed;
    }

    private boolean apply(Set<String> paused) {
        boolean changed = false;
        for (Map.Entry<Subscription, Recipient> each : consumers.entrySet()) {
            Subscription own = each.getKey();
            boolean wanted = paused.contains(own.ownChannel());
            if (wanted != each.getValue().isPaused()) {
                each.getValue().setPaused(wanted);
                changed = true;
                String events = own.parks() ? "Its events are parked" : "The whole channel waits";
                (wanted ? ConsumerLog.PAUSED : ConsumerLog.RESUMED).log(null, own.consumer(), own.channel(), events);
            }
        }
        return changed;
    }

    /** Whether one consumer is paused. */
    public boolean isPaused(String channel, String consumer) {
        return stops(Parking.channel(channel, consumer));
    }

    /** Whether a pause keeps the relay from claiming a channel. */
    public boolean stops(String channel) {
        return consumers.entrySet().stream()
                .anyMatch(each -> each.getValue().isPaused()
                        && each.getKey().stoppedByPause().contains(channel));
    }

    /** The channels on which all consumers wait. */
    public Set<String> waitingChannels() {
        return channels.stream()
                .filter(ChannelDeliveries::isPaused)
                .map(each -> each.channel().name())
                .collect(toUnmodifiableSet());
    }
}
