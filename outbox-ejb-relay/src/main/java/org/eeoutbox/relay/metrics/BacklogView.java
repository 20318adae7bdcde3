package org.eeoutbox.relay.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.OutboxException;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.Backlog.Standing;

/**
 * What stands in the tables, as seen some ten seconds ago. Whoever asks never waits for the database: a background thread looks,
 * at most once in ten seconds and for a twentieth of the time, while somebody asks. Gauges are refreshed once a minute
 * even if nobody does, since a scrape may come at any time. Safe for use by several threads.
 */
public final class BacklogView {

    private static final long PERIOD_NANOS = Duration.ofSeconds(10).toNanos();

    /** An old snapshot may let a look take seconds, since the database cannot clear away what has left. */
    private static final int LOOKING = 20;

    private static final long LONGEST_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    /** Longer than the time between two scrapes, or the second would be told what was true at the first. */
    private static final long INTEREST_NANOS = Duration.ofMinutes(5).toNanos();

    private final Backlog backlog;
    private final Set<String> channels;
    private final LongSupplier clock;
    private volatile Sight sight = Sight.NONE;
    private volatile Map<String, Long> failing = Map.of();
    private volatile boolean asked;
    private volatile long askedAt;
    private volatile boolean exported;
    private volatile Consumer<String> gauges = channel -> {};
    private volatile Set<String> candidates = Set.of();
    private volatile Consumer<String> onRegistered = channel -> {};
    private boolean looked;
    private long lookedAt;
    private long pause;

    /** Two looks, when the last one ended, and the time between them. */
    private record Sight(Map<String, Standing> now, Map<String, Standing> before, long at, Duration between) {
        private static final Sight NONE = new Sight(Map.of(), Map.of(), 0, Duration.ZERO);
    }

    /**
     * A view that has seen nothing yet.
     *
     * @param backlog where to look
     * @param channels at which channels
     * @param nanoClock a monotonic clock
     */
    public BacklogView(Backlog backlog, Set<String> channels, LongSupplier nanoClock) {
        this.backlog = backlog;
        this.channels = new CopyOnWriteArraySet<>(channels);
        this.clock = nanoClock;
    }

    /**
     * What stands in a channel.
     *
     * @param channel which
     * @return empty if that is not known: nobody has asked before, or the database does not answer
     */
    public Optional<Standing> of(String channel) {
        return of(sight, channel);
    }

    private Optional<Standing> of(Sight last, String channel) {
        askedAt = clock.getAsLong();
        asked = true;
        return Optional.ofNullable(last.now().get(channel));
    }

    /**
     * The same, with the age of the oldest event only while that stands still: a backlog that leaves is old, and so is an
     * event that comes back after it had to wait.
     *
     * @param channel which
     * @return empty if it is not known
     */
    public Optional<Standing> lasting(String channel) {
        Sight last = sight;
        Optional<Duration> before =
                Optional.ofNullable(last.before().get(channel)).flatMap(Standing::oldestAge);
        Duration least = last.between().minusSeconds(1);
        return of(last, channel)
                .map(now -> new Standing(
                        now.pending(),
                        now.oldestAge()
                                .filter(age -> before.filter(
                                                old -> age.minus(old).compareTo(least) >= 0)
                                        .isPresent()),
                        now.waiting(),
                        now.blocked(),
                        now.quarantined(),
                        now.paused(),
                        now.retryAfterAge()));
    }

    /** The time since the last reading; zero if there is none. */
    public Duration readingAge() {
        Sight last = sight;
        return last.now().isEmpty() ? Duration.ZERO : Duration.ofNanos(clock.getAsLong() - last.at());
    }

    /** Whether {@link #look} would read the tables now. Not to be called while it does. */
    public boolean isDue() {
        long now = clock.getAsLong();
        boolean wanted = asked && now - askedAt <= INTEREST_NANOS;
        return (wanted || exported)
                && (!looked || now - lookedAt >= (wanted || sight.now().isEmpty() ? pause : LONGEST_PAUSE_NANOS));
    }

    /** Looks, if it is time. To be called by one thread at a time. Throws nothing. Returns whether there is a new reading. */
    public boolean look() {
        if (!isDue()) {
            return false;
        }
        long now = clock.getAsLong();
        looked = true;
        lookedAt = now;
        pause = PERIOD_NANOS;
        try {
            includeCandidates();
            Map<String, Standing> found = backlog.read(Set.copyOf(channels));
            failing = backlog.failing(withEvents(found));
            long seenAt = clock.getAsLong();
            sight = new Sight(found, sight.now(), seenAt, Duration.ofNanos(seenAt - sight.at()));
            pause = Math.max(PERIOD_NANOS, Math.min(LOOKING * (seenAt - now), LONGEST_PAUSE_NANOS));
            return true;
        } catch (OutboxException e) {
            // Not logged: the relay itself cannot use the store then, and says so.
            sight = Sight.NONE;
            return false;
        }
    }

    private static Set<String> withEvents(Map<String, Standing> standings) {
        return standings.entrySet().stream()
                .filter(each -> each.getValue().pending() + each.getValue().waiting() > 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The number of a channel's events that {@linkplain Backlog#failing keep failing}, as last read. */
    public long failing(String channel) {
        return failing.getOrDefault(channel, 0L);
    }

    /**
     * Makes the first reading add those of these channels that the tables have registered. Call it before that reading.
     *
     * @param exporter the view with the gauges, which adds them too; this one for the default store
     */
    public void includeIfRegistered(Set<String> names, BacklogView exporter) {
        onRegistered = exporter::include;
        candidates = names;
    }

    private void includeCandidates() {
        if (!candidates.isEmpty()) {
            backlog.channels().stream().filter(candidates::contains).forEach(onRegistered.andThen(this::include));
            candidates = Set.of();
        }
    }

    private void include(String channel) {
        if (channels.add(channel)) {
            gauges.accept(channel);
        }
    }

    /**
     * Reads the backlog, so that the first scrape has numbers, and registers the gauges. Call it before the first
     * heartbeat.
     *
     * @param meter takes the numbers
     * @param listed a channel's figures in the other stores, which the gauges include
     * @param failingInListed the number of a channel's events that keep failing in the other stores
     */
    public void show(Meter meter, Function<String, Stream<Standing>> listed, ToLongFunction<String> failingInListed) {
        exported = true;
        look();
        gauges = channel -> {
            Supplier<Optional<Standing>> all =
                    () -> of(channel).map(own -> listed.apply(channel).reduce(own, BacklogView::sum));
            meter.gauge(Metric.BACKLOG, value(all, Standing::pending), channel);
            meter.gauge(Metric.OLDEST_AGE, value(all, BacklogView::age), channel);
            meter.gauge(Metric.WAITING, value(all, Standing::waiting), channel);
            meter.gauge(Metric.BLOCKED, value(all, Standing::blocked), channel);
            meter.gauge(
                    Metric.FAILING_EVENTS,
                    value(all, known -> (double) (failing(channel) + failingInListed.applyAsLong(channel))),
                    channel);
            meter.gauge(Metric.QUARANTINE, value(all, Standing::quarantined), channel);
            meter.gauge(Metric.PAUSED, value(all, standing -> standing.paused() ? 1 : 0), channel);
        };
        channels.forEach(gauges);
    }

    /** Adds the counts and takes the greater ages. The sum is paused if either is. */
    public static Standing sum(Standing a, Standing b) {
        return new Standing(
                a.pending() + b.pending(),
                older(a.oldestAge(), b.oldestAge()),
                a.waiting() + b.waiting(),
                a.blocked() + b.blocked(),
                a.quarantined() + b.quarantined(),
                a.paused() || b.paused(),
                older(a.retryAfterAge(), b.retryAfterAge()));
    }

    private static Optional<Duration> older(Optional<Duration> a, Optional<Duration> b) {
        return Stream.concat(a.stream(), b.stream()).max(Duration::compareTo);
    }

    private static double age(Standing standing) {
        long ready = standing.oldestAge().orElse(Duration.ZERO).toMillis();
        return Math.max(ready, standing.retryAfterAge().orElse(Duration.ZERO).toMillis()) / 1e3;
    }

    private static DoubleSupplier value(Supplier<Optional<Standing>> standing, ToDoubleFunction<Standing> what) {
        return () -> standing.get().map(what::applyAsDouble).orElse(Double.NaN);
    }
}
