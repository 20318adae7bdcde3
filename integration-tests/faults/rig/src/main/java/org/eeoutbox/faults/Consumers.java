package org.eeoutbox.faults;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eeoutbox.lab.War;
import org.eeoutbox.lab.brokers.BrokerKind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the ledger's misbehaving consumers.
 *
 * @param local whether there is no broker
 * @param concurrency null for the default
 * @param batchSize null for the default
 * @param onFailure {@code retry}, or {@code park} or its older spelling {@code quarantine}; null for the default, which parks
 * @param mirror whether a third consumer runs without the inbox
 * @param outage how the outage of shipping's service begins; null if runs have none
 */
@NullMarked
record Consumers(
        boolean local,
        @Nullable Integer concurrency,
        @Nullable Integer batchSize,
        @Nullable String onFailure,
        boolean mirror,
        ServiceOutage.@Nullable Kind outage) {

    static final Consumers NONE = new Consumers(false, null, null, null, false, null);

    static final String BILLING = "billing";
    static final String SHIPPING = "shipping";
    static final String ARCHIVE = "archive";
    static final String MIRROR = "mirror";
    static final List<String> OF_LEDGER = List.of(BILLING, SHIPPING);

    static final int ATTEMPTS = 3;

    /** For the typed consumers of the other channels, so that the faults also meet calls that overlap. */
    static final String OTHER_CONCURRENCY = "4";

    /** The incoming channel through which the application reads its own ledger from a broker. */
    static final String LOOPBACK = Workload.LEDGER + "-loopback";

    private static final String CLASSES = "WEB-INF/classes/";
    private static final String PACKAGE = CLASSES + "org/eeoutbox/faults/app/";

    boolean areDeployed() {
        return !equals(NONE);
    }

    boolean parkEvents() {
        return areDeployed() && !"retry".equals(onFailure);
    }

    /** On each node. */
    int callsAtOnce() {
        return concurrency != null ? concurrency : 1;
    }

    /** Whether other aggregates have to go on. Without parking or a concurrency, a broker's channel processes one event at a time. */
    boolean areIsolated() {
        return local || concurrency != null || parkEvents();
    }

    /** Whether an event that keeps failing ends up in quarantine, where an operator can repair it. */
    boolean quarantineFailures() {
        return local || parkEvents();
    }

    /** Whether an event is quarantined on this channel because of a consumer, rather than the broker. */
    boolean serve(String channel) {
        return local || channel.contains("@");
    }

    /** The nodes' system properties. */
    Map<String, String> properties(int downstreamPort) {
        String prefix = "outbox.consumer." + Workload.LEDGER + ".";
        Map<String, String> properties = new HashMap<>();
        properties.put("faults.downstream.port", Integer.toString(downstreamPort));
        properties.put("outbox.attempts.max", Integer.toString(ATTEMPTS));
        properties.put("outbox.attempts.min-delay", "100ms");
        properties.put("outbox.attempts.max-delay", "1s");
        properties.put(prefix + "slow-after", "1s");
        if (concurrency != null) {
            properties.put(prefix + "concurrency", concurrency.toString());
        }
        if (batchSize != null) {
            properties.put(prefix + "batch-size", batchSize.toString());
        }
        if (local) {
            properties.put("outbox.consumer." + Workload.NOTES + ".concurrency", OTHER_CONCURRENCY);
        }
        if (batchSize != null && local) {
            properties.put("outbox.consumer." + Workload.NOTES + ".batch-size", batchSize.toString());
        }
        if (onFailure != null) {
            properties.put(prefix + "on-failure", onFailure);
        }
        return properties;
    }

    /**
     * Makes Kafka rebalance soon after a kill, and commit offsets so often that a premature ack loses its event. Lets the
     * other connectors read as far past a hung call as Kafka's, since an outage leaves more than their default limits.
     */
    static Map<String, String> connectorProperties(BrokerKind broker) {
        String prefix = "mp.messaging.incoming." + LOOPBACK + ".";
        return switch (broker) {
            case KAFKA ->
                Map.of(
                        prefix + "connector", "outbox-kafka",
                        prefix + "topic", Workload.LEDGER,
                        prefix + "group.id", LOOPBACK,
                        prefix + "session.timeout.ms", "6000",
                        prefix + "heartbeat.interval.ms", "1500",
                        prefix + "auto.commit.interval.ms", "300");
            case JMS -> Map.of(prefix + "max-unacked", "10000");
            case RABBITMQ -> Map.of(prefix + "prefetch", "10000");
        };
    }

    /** Copies the WAR without the consumers and channels that these settings do not use. */
    Path select(Path war, Path directory) throws IOException {
        Path copy = War.copy(war, directory.resolve("wars-with-consumers")).path();
        try (FileSystem content = FileSystems.newFileSystem(copy)) {
            if (!mirror) {
                Files.delete(content.getPath(PACKAGE + "consumers/Mirror.class"));
            }
            if (local) {
                Files.delete(content.getPath(PACKAGE + "Copies.class"));
                Files.delete(content.getPath(PACKAGE + "Copied.class"));
                Path config = content.getPath(CLASSES + "META-INF/microprofile-config.properties");
                Files.write(
                        config,
                        Files.readAllLines(config).stream()
                                .filter(line -> !line.startsWith("mp.messaging."))
                                .toList());
            } else if (areDeployed()) {
                Files.delete(content.getPath(PACKAGE + "consumers/Archive.class"));
            } else {
                try (Stream<Path> classes = Files.list(content.getPath(PACKAGE + "consumers"))) {
                    for (Path each : classes.toList()) {
                        Files.delete(each);
                    }
                }
            }
        }
        return copy;
    }
}
