package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Rules;
import org.eeoutbox.simulation.oracle.Rules.Exhausted;
import org.eeoutbox.simulation.oracle.Rules.Order;

/**
 * What is deployed, and how it is configured. Consecutive seeds share it, since a deployment costs more than a run.
 *
 * @param consumers those of the first node when a run begins
 * @param firesRefunds whether the application fires the type that it may have no consumer for
 * @param tuning further keys, which change no promise
 */
record Settings(
        boolean local,
        OnFailure onFailure,
        Order order,
        String unknownTypes,
        Optional<Duration> timeout,
        Topology topology,
        Set<Consumer> consumers,
        boolean firesRefunds,
        Map<String, String> tuning) {

    static final String CHANNEL = "orders";
    static final int SEEDS_PER_DEPLOYMENT = 5;
    static final int SHARDS = 2;

    private static final String CONSUMER = "outbox.consumer." + CHANNEL + ".";
    private static final String OF_BILLING = "outbox.consumer." + CHANNEL + "@billing.";
    private static final String INCOMING = "mp.messaging.incoming." + CHANNEL + ".";

    /** What all applications on the tables agree on. */
    static final Map<String, String> COMMON = Map.of(
            "outbox.schema", "create",
            "outbox.shards", Integer.toString(SHARDS),
            "outbox.retention", "P1D");

    /** {@code on-failure}, and what the connector does with a nack. */
    enum OnFailure {
        RETRY,
        QUARANTINE,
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

    static Settings of(long seed) {
        Dice dice = new Dice(seed / SEEDS_PER_DEPLOYMENT, "settings");
        boolean local = dice.chance(0.4);
        OnFailure onFailure = dice.chance(0.55) ? OnFailure.QUARANTINE : dice.of(OnFailure.values());
        Order order = dice.chance(0.35) ? Order.REJECT : dice.of(Order.values());
        Topology topology = dice.of(Topology.SAME, Topology.SAME, Topology.ADDS, dice.of(Topology.values()));
        topology = local && dice.chance(0.25) ? Topology.SHARED : topology;
        String unknownTypes = dice.of("auto", "keep", "skip", "fail", "fail");
        boolean blocks = blocks(local, onFailure);
        if ((topology == Topology.SHARED && !local) || (blocks && order != Order.WARN && order != Order.IGNORE)) {
            topology = Topology.SAME;
        }
        if (topology == Topology.SHARED && unknownTypes.equals("skip")) {
            unknownTypes = "keep";
        }
        Set<Consumer> consumers = EnumSet.copyOf(dice.of(
                Set.of(Consumer.BILLING),
                Set.of(Consumer.BILLING, Consumer.MAILER),
                Set.of(topology == Topology.RENAMES ? Consumer.BILLING : Consumer.MAILER)));
        if (topology != Topology.SHARED
                && topology != Topology.ADDS
                && (dice.chance(0.3) || (blocks && unknownTypes.equals("fail")))) {
            consumers.add(Consumer.REFUNDS);
        }
        boolean fires = local && (topology != Topology.SHARED || unknownTypes.equals("keep")) && dice.chance(0.5);
        Optional<Duration> timeout = Optional.of(Duration.ofMillis(150)).filter(limit -> dice.chance(0.3));
        return new Settings(local, onFailure, order, unknownTypes, timeout, topology, consumers, fires, tuning(dice));
    }

    private static Map<String, String> tuning(Dice dice) {
        Map<String, String> keys = new TreeMap<>();
        keys.put("outbox.attempts.max", dice.of("1", "2", "2", "3"));
        keys.put("outbox.relay.workers", dice.of("1", "1", "2"));
        keys.put("outbox.relay.batch-size", dice.of("3", "1000"));
        keys.put(CONSUMER + "concurrency", dice.of("", "1", "2", "4"));
        keys.put(CONSUMER + "slow-after", dice.of("", "50ms"));
        keys.put(CONSUMER + "spare-threads", dice.of("", "", "0", "1"));
        keys.put(CONSUMER + "attempts.max", dice.of("", "", "1", "3"));
        keys.put(OF_BILLING + "attempts.max", dice.of("", "1", "4"));
        keys.put(CONSUMER + "batch-size", dice.of("", "", "3", "50"));
        keys.values().removeIf(String::isEmpty);
        return keys;
    }

    private static boolean blocks(boolean local, OnFailure onFailure) {
        return !local && (onFailure == OnFailure.RETRY || onFailure == OnFailure.STOP);
    }

    /** Whether an event that can never succeed would block the channel, with no operation to remove it. */
    boolean blocks() {
        return blocks(local, onFailure);
    }

    Rules rules() {
        Exhausted exhausted =
                switch (onFailure) {
                    case QUARANTINE -> Exhausted.PARKED;
                    case SKIP -> local ? Exhausted.STAYS : Exhausted.DROPPED;
                    case DEAD_LETTER -> local ? Exhausted.STAYS : Exhausted.DEAD_LETTERED;
                    case RETRY, STOP -> Exhausted.STAYS;
                };
        boolean keepsUnknown = unknownTypes.equals("fail")
                || (local && (unknownTypes.equals("keep") || (unknownTypes.equals("auto") && !firesRefunds)));
        return new Rules(local, exhausted, order, keepsUnknown, timeout, tuning.containsKey(CONSUMER + "batch-size"));
    }

    Map<String, String> config(Set<Consumer> deployed) {
        Map<String, String> keys = new TreeMap<>(COMMON);
        keys.putAll(tuning);
        keys.keySet().removeIf(key -> key.startsWith(OF_BILLING) && !deployed.contains(Consumer.BILLING));
        keys.put(CONSUMER + "permanent-failures", Calls.Invalid.class.getName());
        keys.put(CONSUMER + "retry-after", Calls.Busy.class.getName() + ":" + Calls.BUSY_WAIT);
        keys.put("outbox.attempts.min-delay", "2ms");
        keys.put("outbox.attempts.max-delay", "40ms");
        keys.put("outbox.relay.retry.min-delay", "20ms");
        keys.put("outbox.relay.retry.max-delay", "200ms");
        keys.put("outbox.relay.max-hold", "10s");
        keys.put(CONSUMER + "unknown-types", unknownTypes);
        timeout.ifPresent(limit -> keys.put(CONSUMER + "timeout", limit.toString()));
        for (Consumer consumer : EnumSet.complementOf(EnumSet.of(Consumer.MAILER))) {
            keys.put("outbox.inbox." + consumer + ".order", word(order));
        }
        boolean nacks = onFailure == OnFailure.DEAD_LETTER || onFailure == OnFailure.STOP;
        keys.put(CONSUMER + "on-failure", nacks ? "nack" : word(onFailure));
        if (local) {
            keys.put("outbox.channels", CHANNEL);
        } else {
            keys.put(INCOMING + "connector", "smallrye-kafka");
            if (nacks) {
                keys.put(INCOMING + "failure-strategy", onFailure == OnFailure.STOP ? "fail" : "dead-letter-queue");
            }
        }
        return keys;
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(local ? "local" : "broker")
                .append(" on-failure=" + word(onFailure) + " order=" + word(order) + " unknown-types=" + unknownTypes)
                .append(timeout.map(limit -> " timeout=" + limit.toMillis() + "ms")
                        .orElse(""))
                .append(" topology=" + word(topology) + " consumers=" + consumers)
                .append(firesRefunds ? " fires-refunds" : "");
        tuning.forEach((key, value) ->
                text.append(' ').append(key.replace(CONSUMER, "").replace("outbox.", "") + '=' + value));
        return text.toString();
    }
}
