package org.eeoutbox.relay.health;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.Backlog.Standing;

/** All that is known of a running relay's health. Safe for use by several threads. */
public final class Vitals {

    /** Brokers are probed as long as somebody asks for their health, or one is unreachable. */
    private static final long INTEREST_NANOS = Duration.ofMinutes(1).toNanos();

    /** A channel that has confirmed an event since the last heartbeat but one is not probed: it works. */
    private final Duration fresh;

    private final HealthSettings settings;
    private final Pulse pulse;
    private final ChannelStates states;
    private final Set<String> unreachable = ConcurrentHashMap.newKeySet();
    private final Function<String, Optional<Standing>> backlog;
    private final BacklogDetails details;
    private final Surroundings surroundings;
    private final AtomicBoolean probing = new AtomicBoolean();
    private volatile Function<String, Optional<String>> elsewhere = channel -> Optional.empty();
    private volatile boolean asked;
    private volatile long askedAt;
    private long probedAt;

    /**
     * Time and threads.
     *
     * @param nanoClock a monotonic clock
     * @param threads makes a thread for each round of probes
     * @param probe whether a channel's broker may be reachable; may block
     * @param heartbeat how often {@link #beat} will be called
     * @param suspended whether the server has stopped those calls on purpose
     */
    public record Surroundings(
            LongSupplier nanoClock,
            ThreadFactory threads,
            Predicate<String> probe,
            Duration heartbeat,
            BooleanSupplier suspended) {}

    /**
     * The health of a relay that starts now.
     *
     * @param settings how it is judged
     * @param states how its channels do
     * @param backlog what stands in a channel, if that is known
     * @param details describes the channels that are behind
     * @param surroundings time and threads
     */
    public Vitals(
            HealthSettings settings,
            ChannelStates states,
            Function<String, Optional<Standing>> backlog,
            BacklogDetails details,
            Surroundings surroundings) {
        this.fresh = surroundings.heartbeat().multipliedBy(2);
        this.settings = settings;
        this.pulse = new Pulse(surroundings.heartbeat(), surroundings.nanoClock(), surroundings.suspended());
        this.states = states;
        this.backlog = backlog;
        this.details = details;
        this.surroundings = surroundings;
        this.probedAt =
                surroundings.nanoClock().getAsLong() - settings.probePeriod().toNanos();
    }

    /**
     * Who has to be told what the relay does, for this to know.
     *
     * @return a listener
     */
    public RelayListener listener() {
        return pulse;
    }

    /**
     * Reports the channels' troubles in listed stores too. They never make a check DOWN, since the cause may be the store.
     *
     * @param troubles why some listed store cannot publish to a channel
     */
    public void include(Function<String, Optional<String>> troubles) {
        elsewhere = troubles;
    }

    /**
     * Runs the heartbeat of the relay.
     *
     * @param heartbeat what it does
     */
    public void beat(Runnable heartbeat) {
        pulse.beat(heartbeat);
        states.channels().stream()
                .filter(channel -> states.hasConfirmedWithin(channel, fresh))
                .forEach(unreachable::remove);
        long now = surroundings.nanoClock().getAsLong();
        boolean due = !settings.probePeriod().isZero()
                && asked
                && (now - askedAt < INTEREST_NANOS || !unreachable.isEmpty())
                && now - probedAt >= settings.probePeriod().toNanos();
        if (due && probing.compareAndSet(false, true)) {
            probedAt = now;
            surroundings.threads().newThread(this::probe).start();
        }
    }

    private void probe() {
        try {
            for (String channel : states.channels()) {
                if (states.hasConfirmedWithin(channel, fresh) || isReachable(channel)) {
                    unreachable.remove(channel);
                } else {
                    unreachable.add(channel);
                }
            }
        } finally {
            probing.set(false);
        }
    }

    private boolean isReachable(String channel) {
        try {
            return surroundings.probe().test(channel);
        } catch (RuntimeException e) {
            return false;
        }
    }

    Verdict live() {
        return pulse.live();
    }

    Verdict ready() {
        return pulse.ready();
    }

    /** Why this node cannot publish to a channel; empty if it can. */
    public Optional<String> problem(String channel) {
        keepProbing();
        return trouble(channel, Optional.empty()).or(() -> elsewhere.apply(channel));
    }

    boolean isLocal(String channel) {
        return details.isLocal(channel);
    }

    private void keepProbing() {
        askedAt = surroundings.nanoClock().getAsLong();
        asked = true;
    }

    Verdict channels() {
        keepProbing();
        Map<String, String> data = new TreeMap<>();
        boolean up = true;
        for (String channel : states.channels()) {
            Optional<Standing> standing = backlog.apply(channel);
            if (standing.filter(Standing::paused).isPresent()) {
                data.put(channel, details.dated("paused by an operator"));
                continue;
            }
            Optional<String> trouble = trouble(channel, standing);
            // A consumer's parked events wait for that consumer, which is as sick on every other node.
            up &= trouble.isEmpty() || BacklogDetails.isParking(channel);
            Optional<String> symptom = trouble.or(() -> elsewhere.apply(channel))
                    .or(() -> standing.flatMap(known -> longWait(channel, known)))
                    .or(() -> details.describe(channel, states));
            String text = Stream.concat(details.cause(channel).stream(), symptom.stream())
                    .collect(Collectors.joining("; "));
            data.put(channel, text.isEmpty() ? "works" : text);
        }
        return new Verdict(up || settings.report(), data);
    }

    private Optional<String> trouble(String channel, Optional<Standing> standing) {
        // Without a broker, an overdue ack is only a slow call.
        Optional<String> told = isLocal(channel) ? states.outage(channel) : states.trouble(channel);
        if (told.isPresent()) {
            return told;
        }
        if (unreachable.contains(channel) && !states.hasConfirmedWithin(channel, fresh)) {
            return Optional.of("broker unreachable");
        }
        return standing.flatMap(this::tooOld);
    }

    /** Never makes the check DOWN, or one remote service's answer could take every node out of the load balancer. */
    private Optional<String> longWait(String channel, Standing standing) {
        // The reading does not tell a parked event's request from an open circuit breaker.
        String cause = BacklogDetails.isParking(channel) ? "without using attempts" : "at its consumer's request";
        return standing.retryAfterAge()
                .filter(this::exceedsMaxAge)
                .map(age -> details.dated("an event has waited " + age.toSeconds() + " s " + cause));
    }

    private boolean exceedsMaxAge(Duration age) {
        return !settings.maxAge().isZero() && age.compareTo(settings.maxAge()) > 0;
    }

    private Optional<String> tooOld(Standing standing) {
        return standing.oldestAge()
                .filter(this::exceedsMaxAge)
                .map(age -> details.dated("oldest event has waited " + age.toSeconds() + " s"));
    }
}
