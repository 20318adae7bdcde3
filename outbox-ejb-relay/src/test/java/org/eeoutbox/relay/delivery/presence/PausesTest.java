package org.eeoutbox.relay.delivery.presence;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** When a node reads the pauses and reports its consumers, with one heartbeat a second. */
class PausesTest {

    private final List<Integer> reads = new ArrayList<>();
    private final List<Integer> reports = new ArrayList<>();
    private final OwnConsumers own =
            new OwnConsumers(new NodeDescription(UUID.randomUUID(), "shop", List.of()), List.of(), List.of());
    private final Pauses pauses = new Pauses(List.of(), waiting -> {}, (consumer, state) -> {});
    private final HeartbeatPoll poll = new HeartbeatPoll(
            new HeartbeatPoll.DefaultStore(this::directory, () -> !this.down),
            new OtherNodes(own.node(), this::directory),
            pauses,
            Duration.ZERO,
            this::nanoTime);
    private final Heartbeat heartbeat = new Heartbeat(own, this::directory, () -> null, poll, this::nanoTime);
    private Set<String> paused = Set.of();
    private boolean denied;
    private boolean down;
    private boolean readOnly;
    private int second;

    private long nanoTime() {
        return Duration.ofDays(1).plusSeconds(second).toNanos();
    }

    private NodeDirectory directory() {
        return (NodeDirectory) Proxy.newProxyInstance(
                NodeDirectory.class.getClassLoader(),
                new Class<?>[] {NodeDirectory.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "paused" -> read();
                    case "register" -> report();
                    case "journal" -> new EmptyJournal();
                    default -> Optional.empty();
                });
    }

    private Object read() {
        reads.add(second);
        if (down) {
            throw new OutboxStoreException("Connection refused.");
        }
        if (denied) {
            throw new OutboxStoreException("Permission denied.");
        }
        return paused;
    }

    private @Nullable Object report() {
        reports.add(second);
        if (readOnly) {
            throw new OutboxStoreException("The database is read-only.");
        }
        return null;
    }

    private void beatUntil(int end) {
        for (; second < end; second++) {
            heartbeat.beat();
        }
    }

    @Test
    void everyHeartbeatReadsAndOneInTenMinutesReports() {
        beatUntil(1201);

        assertThat(reads).hasSize(1201);
        assertThat(reports).containsExactly(0, 600, 1200);
    }

    @Test
    void aPauseOnAnotherApplicationsChannelChangesNothing() {
        paused = Set.of("invoices@mailer");
        beatUntil(11);

        assertThat(pauses.waitingChannels()).isEmpty();
        assertThat(reports).containsExactly(0);
    }

    @Test
    void duringAnOutageTheReadsBackOffAndNothingIsReported() {
        down = true;
        beatUntil(73);
        assertThat(reads).containsExactly(0, 1, 2, 4, 8, 16, 32, 52, 72);
        assertThat(reports).isEmpty();

        down = false;
        reads.clear();
        beatUntil(95);
        assertThat(reads).containsExactly(92, 93, 94);
        assertThat(reports).containsExactly(92);
    }

    @Test
    void theRelaysFirstPollAfterAnOutageReadsAtOnce() {
        beatUntil(1);
        poll.looked(Set.of());
        assertThat(reads).hasSize(1);

        poll.storeFailed(new OutboxStoreException("Connection refused."));
        poll.looked(Set.of());
        poll.looked(Set.of());
        assertThat(reads).hasSize(2);
    }

    @Test
    void tablesThatMayNotBeReadAreTriedEveryTwentySecondsAndGetNoReport() {
        denied = true;
        assertThat(poll.catchUp()).as("deliveries go on").isTrue();
        reads.clear();
        beatUntil(41);

        assertThat(reads).containsExactly(0, 20, 40);
        assertThat(reports).isEmpty();
    }

    @Test
    void aFailedReportIsLoggedAtDebugAndRepeatedAfterTwentySeconds() {
        Logger logger = Logger.getLogger("org.eeoutbox.consumer");
        Level level = logger.getLevel();
        List<String> causes = new ArrayList<>();
        logger.setLevel(Level.FINE);
        logger.setFilter(line -> !line.getMessage().startsWith("Could not report")
                || !causes.add(line.getLevel() + " " + line.getThrown().getMessage()));
        try {
            readOnly = true;
            beatUntil(10);
        } finally {
            logger.setFilter(null);
            logger.setLevel(level);
        }
        readOnly = false;
        beatUntil(100);

        assertThat(causes).containsExactly("FINE The database is read-only.");
        assertThat(reports).containsExactly(0, 20);
    }
}
