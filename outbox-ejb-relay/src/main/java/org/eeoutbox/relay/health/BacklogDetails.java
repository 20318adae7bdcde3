package org.eeoutbox.relay.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.spi.Backlog.Standing;
import org.jspecify.annotations.NullMarked;

/**
 * Describes a channel that is behind, for the details of a health check. Nothing here makes a check DOWN: a sick consumer is sick on
 * every node, so a load balancer would remove them all.
 *
 * @param local whether an application's channel has no broker
 * @param backlog a channel's last reading, whether or not its events are moving
 * @param readingAge the time since that reading
 * @param isolation whether this node calls the consumer of a channel of parked events as usual
 */
@NullMarked
public record BacklogDetails(
        Predicate<String> local,
        Function<String, Optional<Standing>> backlog,
        Supplier<Duration> readingAge,
        Function<String, Isolation> isolation) {

    /** How a node keeps a sick consumer apart, for any tenant. */
    public enum Isolation {
        NONE,
        DIVERTED,
        CIRCUIT_OPEN,
        /** The detail of its stalled channel has the number of calls. */
        STOPPED
    }

    /** Healthy traffic has a few events in flight at any time, and those are no backlog. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(10);

    /** The tables are read this often while somebody asks. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    /** Adds its age to a fact from the tables, if that is not fresh. A check never waits for a new reading. */
    String dated(String fact) {
        Duration age = readingAge.get();
        return age.compareTo(FRESH) <= 0 ? fact : fact + " (as of " + age.toSeconds() + " s ago)";
    }

    static boolean isParking(String channel) {
        return ParkingChannel.parse(channel).isPresent();
    }

    /** Whether the relay calls consumers for a channel's events, instead of sending them to a broker. */
    boolean isLocal(String channel) {
        return isParking(channel) || local.test(channel);
    }

    /** Why this node does not call a consumer as usual, given the channel of its parked events. */
    Optional<String> cause(String channel) {
        return switch (isolation.apply(channel)) {
            case NONE -> Optional.empty();
            case DIVERTED -> Optional.of("its calls are slow, so its new events are parked");
            case CIRCUIT_OPEN ->
                Optional.of(
                        "its circuit breaker is open, so failed events wait for its service without using attempts");
            case STOPPED -> Optional.of("it is stopped by calls that do not return, so restart this node");
        };
    }

    /**
     * Describes a channel's backlog; empty if the channel keeps up. For a parking channel it also describes the
     * consumed channel, since a consumer that gets no events has none parked.
     */
    Optional<String> describe(String channel, ChannelStates states) {
        List<String> parts = delays(channel, states);
        ParkingChannel parked = ParkingChannel.parse(channel).orElse(null);
        if (parked != null) {
            backlog.apply(channel)
                    .filter(own -> own.blocked() + own.quarantined() > 0)
                    .ifPresent(own -> parts.add(
                            dated(own.waiting() + " parked events waiting, " + own.quarantined() + " quarantined")));
            String subject = "its channel '" + parked.channel() + "' is ";
            List<String> ofSource = delays(parked.channel(), states);
            if (backlog.apply(parked.channel()).filter(Standing::paused).isPresent()) {
                parts.add(dated(subject + "paused"));
            } else if (!ofSource.isEmpty()) {
                parts.add(subject + "behind: " + String.join(", ", ofSource));
            }
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts));
    }

    private List<String> delays(String channel, ChannelStates states) {
        List<String> parts = new ArrayList<>();
        Standing standing = backlog.apply(channel).orElse(null);
        if (standing != null) {
            standing.oldestAge()
                    .filter(age -> age.compareTo(NOTICEABLE) >= 0)
                    .ifPresent(age -> parts.add(
                            dated(standing.pending() + " events pending for up to " + age.toSeconds() + " s")));
        }
        if (isLocal(channel)) {
            states.silence(channel)
                    .ifPresent(time -> parts.add("no call has succeeded for " + time.toSeconds() + " s"));
        }
        return parts;
    }
}
