package org.eeoutbox.jpa.store.backlog;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.spi.Backlog;

/**
 * Warns, once per channel, of parked events that nobody retries. Only the parking channels that this deployment does
 * not park in are checked. Another application or version on the same tables may have the consumer, and then the events
 * do not become overdue. Thread-safe.
 */
public final class StrandedCopies {

    private static final System.Logger LOG = Log.named("org.eeoutbox.store");

    /** How long a parked event may be due before it is reported. {@code outboxctl doctor} uses the same limit. */
    private static final Duration OVERDUE = Duration.ofMinutes(1);

    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private final LongSupplier clock;
    private volatile long checkedAt;

    public StrandedCopies(LongSupplier nanoClock) {
        this.clock = nanoClock;
        this.checkedAt = nanoClock.getAsLong();
    }

    /** Sets the parking channels to check, given the registered channels that this deployment has not opened. */
    public void watch(Set<String> others) {
        watched.retainAll(others);
        others.stream().filter(name -> ParkingChannel.parse(name).isPresent()).forEach(watched::add);
    }

    /**
     * Whether there are channels to check and a minute has passed. The check is repeated, because a parked event that
     * waits for its retry becomes overdue only later.
     */
    public boolean isCheckDue() {
        return !watched.isEmpty() && clock.getAsLong() - checkedAt >= OVERDUE.toNanos();
    }

    /**
     * Warns of parked events that are overdue or quarantined. This relay still delivers the {@code served} channels, so
     * only quarantined events are reported for them.
     */
    public void check(JdbcBacklog backlog, Set<String> served) {
        for (String name : served) {
            if (watched.contains(name) && backlog.hasQuarantinedCopies(name) && watched.remove(name)) {
                ParkingChannel parked = ParkingChannel.parse(name).orElseThrow();
                LOG.log(
                        System.Logger.Level.WARNING,
                        "OUTBOX-354 The channel '" + parked.channel() + "' has parked events of '" + parked.consumer()
                                + "' that are quarantined, and this deployment no longer has 'outbox.consumer."
                                + parked.channel()
                                + ".on-failure=park'. Later events of their aggregates overtake them. Retry or"
                                + " discard them.");
            }
        }
        check(channels -> backlog.read(
                channels.stream().filter(name -> !served.contains(name)).collect(Collectors.toSet())));
    }

    public void check(Backlog backlog) {
        checkedAt = clock.getAsLong();
        backlog.read(Set.copyOf(watched)).forEach((name, standing) -> {
            boolean overdue = !standing.paused()
                    && standing.oldestAge().orElse(Duration.ZERO).compareTo(OVERDUE) > 0;
            if ((overdue || standing.quarantined() > 0) && watched.remove(name)) {
                ParkingChannel parked = ParkingChannel.parse(name).orElseThrow();
                LOG.log(
                        System.Logger.Level.WARNING,
                        "OUTBOX-354 The channel '" + parked.channel() + "' has parked events that are "
                                + (overdue ? "overdue" : "quarantined") + ", and this deployment has no consumer '"
                                + parked.consumer() + "' that parks. If that is another application's consumer, start"
                                + " that application. If it is this one's, it needs 'outbox.consumer."
                                + parked.channel()
                                + ".on-failure=park'. Until then nothing will retry the events. If the"
                                + " consumer was renamed, and has since got these events from a new group or a replay,"
                                + " restoring its name would repeat their effect. So first discard those that have taken"
                                + " effect. For the rest, restore the name and the setting until the channel is drained,"
                                + " but keep the group that is in use now: the old one would deliver newer events again.");
            }
        });
    }
}
