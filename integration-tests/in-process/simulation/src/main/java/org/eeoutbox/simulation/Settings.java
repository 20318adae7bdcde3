package org.eeoutbox.simulation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Rules;
import org.eeoutbox.simulation.oracle.Rules.Exhausted;
import org.eeoutbox.simulation.oracle.Rules.Order;
import org.eeoutbox.simulation.oracle.Rules.Unknown;

/** What is deployed, and how it is configured. */
record Settings(Map<Setting, String> chosen, Isolation isolation) {

    static final String CHANNEL = "orders";
    static final int SHARDS = 2;

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
    private static final int PARK_SLOWER_THAN_MILLIS = 100;
    static final String CONSUMER = "outbox.consumer." + CHANNEL + ".";
    static final String INCOMING = "mp.messaging.incoming." + CHANNEL + ".";

    /** What all applications on the tables agree on. */
    static final Map<String, String> COMMON =
            Map.of("outbox.schema", "create", "outbox.shards", Integer.toString(SHARDS), "outbox.retention", "P1D");

    /** The settings that are simply the value of a key. */
    private static final Map<Setting, String> KEYS = Map.of(
            Setting.UNKNOWN_TYPES, CONSUMER + "unknown-types",
            Setting.TIMEOUT, CONSUMER + "timeout",
            Setting.ATTEMPTS, "outbox.attempts.max",
            Setting.CHANNEL_ATTEMPTS, CONSUMER + "attempts.max",
            Setting.WORKERS, "outbox.relay.workers",
            Setting.CLAIM_SIZE, "outbox.relay.batch-size",
            Setting.SLOW_AFTER, CONSUMER + "slow-after",
            Setting.SPARE_THREADS, CONSUMER + "spare-threads",
            Setting.BATCH_SIZE, CONSUMER + "batch-size");

    /**
     * The keys that need {@code on-failure=park}, and matter only during an outage of a consumer's service.
     *
     * @param parksSlow whether {@code park-slower-than} is set
     */
    record Isolation(boolean breaker, boolean parksSlow) {
        static final Isolation NONE = new Isolation(false, false);
    }

    /** {@code on-failure}, and what the connector does with a nack. */
    enum OnFailure {
        RETRY,
        PARK,
        SKIP,
        DEAD_LETTER,
        STOP
    }

    /** How the two nodes' consumers differ. */
    enum Topology {
        SAME,
        /** The second node is another application, which takes the refunds of the local channel. */
        SHARED,
        /** A rolling redeployment adds the consumer of refunds. */
        ADDS,
        /** A redeployment renames billing. */
        RENAMES
    }

    private String value(Setting setting) {
        return requireNonNull(chosen.get(setting));
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    boolean local() {
        return Setting.SOURCE.is(chosen, "local");
    }

    OnFailure onFailure() {
        return constant(OnFailure.class, value(Setting.ON_FAILURE));
    }

    Topology topology() {
        return constant(Topology.class, value(Setting.TOPOLOGY));
    }

    boolean firesRefunds() {
        return Setting.FIRES_REFUNDS.is(chosen, "yes");
    }

    boolean hasTenants() {
        return Setting.TENANTS.is(chosen, "yes");
    }

    /** Whether calls have a timeout that is short enough for a run to wait for it. */
    boolean hasTimeout() {
        return !Setting.TIMEOUT.is(chosen, "");
    }

    /** Covers {@code timeout=off}, on the channels that retry. */
    private boolean turnsTimeoutOff() {
        return onFailure() == OnFailure.RETRY && !hasTimeout();
    }

    /** The timeout that can have ended a call. The default one excuses nothing in a run that has been shorter. */
    Optional<Duration> timeoutWithin(Duration elapsed) {
        if (hasTimeout()) {
            return Optional.of(
                    Duration.ofMillis(Long.parseLong(value(Setting.TIMEOUT).replace("ms", ""))));
        }
        return turnsTimeoutOff() || elapsed.compareTo(DEFAULT_TIMEOUT) < 0
                ? Optional.empty()
                : Optional.of(DEFAULT_TIMEOUT);
    }

    Duration slowAfter() {
        return Setting.SLOW_AFTER.is(chosen, "") ? Duration.ofSeconds(5) : Duration.ofMillis(50);
    }

    boolean hasSpareThreads() {
        return !Setting.SPARE_THREADS.is(chosen, "0");
    }

    /** With fewer than by default, the calls that hang before an outage is noticed can take all threads. */
    boolean hasAllSpareThreads() {
        return Setting.SPARE_THREADS.is(chosen, "");
    }

    boolean hasBatches() {
        return !Setting.BATCH_SIZE.is(chosen, "");
    }

    /**
     * The value of the key, or empty for its default. Any value makes a broker's channel read ahead. Where a channel does so anyway,
     * the default is the same as 1, so "1" covers the default there, and the empty choice is free for overlapping calls.
     */
    String concurrency() {
        boolean readsAhead = local() || onFailure() == OnFailure.PARK || hasBatches();
        String choice = value(Setting.CONCURRENCY);
        return switch (choice) {
            case "" -> readsAhead ? "4" : "";
            case "1" -> readsAhead ? "" : "1";
            default -> choice;
        };
    }

    /** Whether a broker's message is skipped or nacked after its last attempt. */
    boolean givesUpMessages() {
        return !local() && onFailure() != OnFailure.RETRY && onFailure() != OnFailure.PARK;
    }

    boolean blocks() {
        return Setting.blocks(chosen);
    }

    /** Those of the first node when a run begins. */
    Set<Consumer> consumers() {
        return Stream.concat(
                        Stream.of(value(Setting.CONSUMERS).split(",")).map(name -> constant(Consumer.class, name)),
                        Stream.of(Consumer.REFUNDS).filter(refunds -> Setting.TAKES_REFUNDS.is(chosen, "yes")))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Consumer.class)));
    }

    /** What the oracle expects of a run that has lasted for {@code elapsed}. */
    Rules rules(Duration elapsed) {
        Exhausted exhausted =
                switch (onFailure()) {
                    case PARK -> Exhausted.PARKED;
                    case SKIP -> local() ? Exhausted.STAYS : Exhausted.DROPPED;
                    case DEAD_LETTER -> local() ? Exhausted.STAYS : Exhausted.DEAD_LETTERED;
                    case STOP -> local() ? Exhausted.STAYS : Exhausted.STOPS;
                    case RETRY -> Exhausted.STAYS;
                };
        Unknown unknown =
                switch (value(Setting.UNKNOWN_TYPES)) {
                    case "fail" -> Unknown.FAILS;
                    case "keep" -> local() ? Unknown.KEPT : Unknown.SKIPPED;
                    case "auto" -> local() && !firesRefunds() ? Unknown.KEPT : Unknown.SKIPPED;
                    default -> Unknown.SKIPPED;
                };
        Map<Consumer, Integer> attempts = new EnumMap<>(Consumer.class);
        for (Consumer consumer : Consumer.values()) {
            String own = consumer == Consumer.BILLING ? value(Setting.BILLING_ATTEMPTS) : "";
            Stream.of(own, value(Setting.CHANNEL_ATTEMPTS), value(Setting.ATTEMPTS))
                    .filter(limit -> !limit.isEmpty())
                    .forEach(limit -> attempts.putIfAbsent(consumer, Integer.valueOf(limit)));
        }
        return new Rules(
                local(),
                exhausted,
                constant(Order.class, value(Setting.ORDER)),
                unknown,
                timeoutWithin(elapsed),
                attempts,
                divertsAfter(),
                isolation.breaker());
    }

    /** Slow failures divert a consumer once they have taken a second in all. */
    private Optional<Duration> divertsAfter() {
        return Stream.of(slowAfter(), Duration.ofMillis(isolation.parksSlow() ? PARK_SLOWER_THAN_MILLIS : 1_000))
                .min(Duration::compareTo)
                .filter(limit -> onFailure() == OnFailure.PARK && hasSpareThreads());
    }

    Map<String, String> config(Set<Consumer> deployed) {
        Map<String, String> keys = new TreeMap<>(COMMON);
        KEYS.forEach((setting, key) -> keys.put(key, value(setting)));
        keys.put(CONSUMER + "concurrency", concurrency());
        if (deployed.contains(Consumer.BILLING)) {
            keys.put("outbox.consumer." + CHANNEL + "@billing.attempts.max", value(Setting.BILLING_ATTEMPTS));
        }
        keys.put(CONSUMER + "circuit-breaker", onFailure() == OnFailure.PARK && !isolation.breaker() ? "false" : "");
        if (turnsTimeoutOff()) {
            keys.put(CONSUMER + "timeout", "off");
        }
        keys.put(CONSUMER + "park-slower-than", isolation.parksSlow() ? PARK_SLOWER_THAN_MILLIS + "ms" : "");
        keys.values().removeIf(String::isEmpty);
        keys.put(CONSUMER + "permanent-failures", Calls.Invalid.class.getName());
        keys.put(CONSUMER + "retry-after", Calls.Busy.class.getName() + ":" + Calls.BUSY_WAIT);
        keys.put("outbox.attempts.min-delay", "2ms");
        keys.put("outbox.attempts.max-delay", "40ms");
        keys.put("outbox.relay.retry.min-delay", "20ms");
        keys.put("outbox.relay.retry.max-delay", "200ms");
        keys.put("outbox.relay.max-hold", "10s");
        for (Consumer consumer : EnumSet.complementOf(EnumSet.of(Consumer.MAILER))) {
            keys.put("outbox.inbox." + consumer + ".order", value(Setting.ORDER));
        }
        boolean nacks = onFailure() == OnFailure.DEAD_LETTER || onFailure() == OnFailure.STOP;
        if (onFailure() != OnFailure.PARK) {
            keys.put(CONSUMER + "on-failure", nacks ? "nack" : value(Setting.ON_FAILURE));
        }
        if (local()) {
            keys.put("outbox.channels", CHANNEL);
        } else {
            keys.put(INCOMING + "connector", "smallrye-kafka");
            keys.put(INCOMING + "group.id", "shop");
            if (nacks) {
                keys.put(INCOMING + "failure-strategy", onFailure() == OnFailure.STOP ? "fail" : "dead-letter-queue");
            }
        }
        return keys;
    }

    @Override
    public String toString() {
        Map<Setting, String> shown = new EnumMap<>(chosen);
        shown.put(Setting.CONCURRENCY, concurrency());
        return shown.entrySet().stream()
                        .filter(each ->
                                !each.getValue().isEmpty() && !each.getValue().equals("no"))
                        .map(each ->
                                each.getKey().name().toLowerCase(Locale.ROOT).replace('_', '-') + '=' + each.getValue())
                        .collect(Collectors.joining(" "))
                + (isolation.breaker() ? " circuit-breaker=true" : "")
                + (isolation.parksSlow() ? " park-slower-than=" + PARK_SLOWER_THAN_MILLIS + "ms" : "");
    }
}
