package org.eeoutbox.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of events between a commit and a message-driven bean, whatever happens to the server. */
@Tag("guard")
class FollowerIT extends FollowedServer {

    /** How often others write 20 MB; {@code -Doutbox.test.loads=100} makes it 2 GB. */
    private static final int OTHERS_LOADS = Integer.getInteger("outbox.test.loads", 8);

    @Test
    void anEventComesAsItWasStored() throws Exception {
        followAndWait();
        byte[] payload = new byte[1 << 20];
        new java.util.Random(1).nextBytes(payload);
        write(1, payload);
        write(1, null);
        awaitAll();
        LoggedEvent event = beans.batches().get(0).events().get(0);
        assertThat(event.payload()).isEqualTo(payload);
        assertThat(event.headers()).isEqualTo("{\"a\":\"é 漢 🎉\"}");
        assertThat(event.occurredAt()).isEqualTo(Instant.parse("2026-03-29T01:30:00.123456Z"));
        assertThat(event.id().toString()).isEqualTo(text("SELECT id FROM outbox_event WHERE aggregateid = '0'"));
        assertThat(event.position())
                .isEqualTo(Long.parseLong(text("SELECT position FROM outbox_event WHERE aggregateid = '0'")));
        assertThat(event)
                .returns("orders", LoggedEvent::channel)
                .returns(3, LoggedEvent::shard)
                .returns("order", LoggedEvent::aggregateType)
                .returns("order.placed", LoggedEvent::type)
                .returns(2, LoggedEvent::schemaVersion)
                .returns(OptionalLong.of(7), LoggedEvent::sequence)
                .returns("application/json", LoggedEvent::contentType);
        assertThat(event.toString()).contains(event.id().toString());
        assertThat(beans.batches().get(1).events().get(0).payload()).isNull();
        assertThat(Duration.between(beans.batches().get(0).committedAt(), Instant.now()))
                .isBetween(Duration.ofMinutes(-1), Duration.ofMinutes(10));
    }

    @Test
    @Tag("smoke")
    void theOrderIsThatOfTheCommitsAndWhatIsRolledBackNeverComes() throws Exception {
        followAndWait();
        try (Connection late = server.dataSource().getConnection();
                Connection never = server.dataSource().getConnection()) {
            late.setAutoCommit(false);
            never.setAutoCommit(false);
            insertOne(late, "late");
            insertOne(never, "never");
            insertOne(server.dataSource().getConnection(), "early");
            never.rollback();
            late.commit();
        }
        insertOne(server.dataSource().getConnection(), "last");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(beans.aggregates()).containsExactly("early", "late", "last"));
    }

    @Test
    void aLargeTransactionComesInParts() throws Exception {
        followAndWait();
        write(2_500);
        write(1);
        awaitAll();
        List<OutboxBatch> batches = beans.batches();
        assertThat(batches).hasSize(4);
        assertThat(batches.stream().map(OutboxBatch::last)).containsExactly(false, false, true, true);
        assertThat(batches).allSatisfy(batch -> assertThat(batch.events()).hasSizeLessThanOrEqualTo(1_000));
    }

    @Test
    void aTransactionOfLargePayloadsComesInPartsOfAFewMegabytes() throws Exception {
        followAndWait();
        write(20, new byte[1 << 20]);
        awaitAll();
        assertThat(beans.batches().stream().map(batch -> batch.events().size())).containsExactly(8, 8, 4);
    }

    /** New in PostgreSQL 17. */
    @Test
    @Tag("slow")
    void aLogThatIsHeldBackIsToldWithTheLikelyCause() throws Exception {
        followAndWait();
        configure("synchronized_standby_slots", "nobody");
        try {
            write(1);
            awaitMessage("'synchronized_standby_slots'");
            assertThat(beans.state().phase()).isEqualTo(LogState.Phase.LIVE);
            assertThat(beans.state().lagMillis()).isGreaterThan(10_000);
            assertThat(beans.state().lagBytes()).isPositive();
        } finally {
            configure("synchronized_standby_slots", "");
        }
        awaitAll();
        await().atMost(PATIENCE).until(() -> beans.state().message().isEmpty());
    }

    @Test
    @Tag("smoke")
    void aBatchThatIsNotTakenComesAgainAndIsNotConfirmedBefore() throws Exception {
        followAndWait();
        AtomicInteger refused = new AtomicInteger();
        AtomicBoolean refuse = new AtomicBoolean(true);
        beans.before(batch -> {
            if (refuse.get()) {
                refused.incrementAndGet();
                throw new IllegalStateException("not now");
            }
        });
        byte[] payload = new byte[10_000];
        new java.util.Random(2).nextBytes(payload);
        write(3, payload);
        await().atMost(PATIENCE).until(() -> refused.get() >= 3);
        assertThat(beans.batches()).isEmpty();
        assertThat(lagBytes()).isGreaterThan(10_000);
        refuse.set(false);
        awaitAll();
        await().atMost(PATIENCE).until(() -> lagBytes() < 10_000);
    }

    @Test
    void aBeanThatLeavesItsThreadInterruptedGoesOnToGetEvents() throws Exception {
        followAndWait();
        AtomicInteger calls = new AtomicInteger();
        AtomicBoolean interrupted = new AtomicBoolean();
        beans.before(batch -> {
            interrupted.compareAndSet(false, Thread.currentThread().isInterrupted());
            Thread.currentThread().interrupt();
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("interrupted");
            }
        });
        write(1);
        awaitAll();
        execute("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE active");
        write(1);
        awaitAll();
        assertThat(interrupted).as("from one call to the next").isFalse();
    }

    /** Longer than the server waits for a word of a client that it sends to; on one version only. */
    @Test
    @Tag("slow")
    void theStreamOutlivesABeanThatTakesLong() throws Exception {
        followAndWait();
        Instant until = Instant.now().plusSeconds(25);
        AtomicInteger calls = new AtomicInteger();
        beans.before(batch -> {
            calls.incrementAndGet();
            await().atMost(PATIENCE).until(() -> Instant.now().isAfter(until));
        });
        String walSender = text("SELECT active_pid FROM pg_replication_slots");
        write(1);
        await().atMost(PATIENCE).until(() -> beans.state().lagMillis() > 1_000);
        awaitAll();
        assertThat(calls).hasValue(1);
        assertThat(text("SELECT active_pid FROM pg_replication_slots")).isEqualTo(walSender);
    }

    /** As behind a balancer or a firewall that has forgotten the connection. */
    @Test
    @Tag("slow")
    void aServerThatNeverAnswersIsGivenUp() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            String url = server.jdbcUrl().replaceFirst("//", "//127.0.0.1:" + silent.getLocalPort() + ",");
            follow(beans, "outbox.cdc.url", url);
            await().atMost(PATIENCE).until(beans::isLive);
        }
    }

    @Test
    void anIdleSlotMovesPastWhatOthersWrite() throws Exception {
        followAndWait();
        for (int i = 0; i < OTHERS_LOADS; i++) {
            execute("INSERT INTO other SELECT repeat('x', 1000) FROM generate_series(1, 20000)");
        }
        execute("TRUNCATE other");
        await().atMost(PATIENCE).until(() -> lagBytes() < 1_000_000);
        assertThat(beans.states()).allSatisfy(state -> assertThat(state.phase()).isEqualTo(LogState.Phase.LIVE));
        await().atMost(PATIENCE).until(() -> beans.state().walStatus().equals("reserved"));
        await().atMost(PATIENCE).until(() -> beans.state().lagMillis() < 5_000);
        await().atMost(PATIENCE).untilAsserted(() -> {
            LogState state = beans.state();
            assertThat(state.lagBytes()).isBetween(0L, 1_000_000L);
            assertThat(state.retainedBytes()).isGreaterThanOrEqualTo(state.lagBytes());
        });
    }

    @Test
    void aNodeWaitsForItsTurn() throws Exception {
        Follower first = follow(beans);
        await().atMost(PATIENCE).until(beans::isLive);
        Beans second = new Beans();
        follow(second);
        awaitPhase(second, LogState.Phase.STANDBY);
        write(1);
        awaitAll();
        assertThat(second.batches()).isEmpty();
        first.stop();
        await().atMost(PATIENCE).until(second::isLive);
        assertThat(second.state().gap()).isFalse();
        write(1);
        await().atMost(PATIENCE).until(() -> second.aggregates().contains("1"));
        awaitPhase(beans, LogState.Phase.STOPPED);
    }

    @Test
    void nodesThatStartTogetherDoNotTakeEachOtherForTrouble() throws Exception {
        List<Beans> nodes = List.of(beans, new Beans(), new Beans(), new Beans());
        for (Beans node : nodes) {
            follow(node);
        }
        await().atMost(PATIENCE)
                .until(() -> nodes.stream().filter(Beans::isLive).count() == 1
                        && nodes.stream().allMatch(node -> node.state() != null));
        assertThat(nodes.stream().flatMap(node -> node.states().stream()))
                .noneMatch(state -> state.message().contains("already exists"));
    }

    @Test
    @Tag("smoke")
    void aKilledSenderIsReplacedAndNothingIsLost() throws Exception {
        followAndWait();
        for (int i = 0; i < 5; i++) {
            write(20);
            execute("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE active");
            write(20);
        }
        awaitAll();
        assertThat(beans.states().stream().filter(LogState::gap)).hasSize(1);
    }

    @Test
    @Tag("smoke")
    void aCrashOfTheServerLosesNothing() throws Exception {
        followAndWait();
        write(20);
        server.crash();
        write(20);
        awaitAll();
    }

    /** Its server waits until all of the log is confirmed, or until it has not heard of this client for 20 seconds. */
    @Test
    void aRestartUnderLoadIsNotHeldUp() throws Exception {
        follow(beans, "outbox.cdc.check-interval", "PT1M");
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (!enough.get()) {
                try {
                    write(1);
                } catch (SQLException | AssertionError e) {
                    // The server is away, which the driver's assertions do not expect in the middle of a batch.
                }
            }
        });
        for (int i = 0; i < 2; i++) {
            int before = beans.batches().size();
            await().atMost(PATIENCE).until(() -> beans.batches().size() > before + 100);
            Instant asked = Instant.now();
            server.restart();
            assertThat(Duration.between(asked, Instant.now())).isLessThan(Duration.ofSeconds(15));
        }
        enough.set(true);
        writer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** As one that writes into the same database, which refuses it by then. */
    @Test
    void aRestartDoesNotWaitForABeanThatTakesNothing() throws Exception {
        follow(beans, "outbox.cdc.check-interval", "PT1M");
        await().atMost(PATIENCE).until(beans::isLive);
        AtomicBoolean restarted = new AtomicBoolean();
        AtomicInteger refused = new AtomicInteger();
        beans.before(batch -> {
            if (!restarted.get()) {
                refused.incrementAndGet();
                throw new IllegalStateException("not now");
            }
        });
        write(1);
        await().atMost(PATIENCE).until(() -> refused.get() > 0);
        server.restart();
        restarted.set(true);
        awaitAll();
    }

    /** As when the memory does not suffice for a row. */
    @Test
    void aFaultOfTheMachineDoesNotEndTheFollower() throws Exception {
        followAndWait();
        AtomicBoolean failed = new AtomicBoolean();
        beans.before(batch -> {
            if (failed.compareAndSet(false, true)) {
                throw new OutOfMemoryError("a test's");
            }
        });
        List<String> log = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.ra");
        logger.setFilter(entry -> log.add(entry.getMessage()));
        try {
            write(1);
            awaitAll();
        } finally {
            logger.setFilter(null);
        }
        assertThat(beans.states()).anyMatch(state -> state.phase() == LogState.Phase.BROKEN);
        assertThat(log)
                .extracting(line -> line.substring(0, "OUTBOX-nnn".length()))
                .containsSubsequence("OUTBOX-401", "OUTBOX-366");
    }

    /** As when the memory does not even suffice to tell of it. */
    @Test
    void aSecondFaultWhileTheFirstIsToldDoesNotEndTheFollower() throws Exception {
        followAndWait();
        AtomicBoolean failed = new AtomicBoolean();
        AtomicBoolean failedAgain = new AtomicBoolean();
        beans.before(batch -> {
            if (failed.compareAndSet(false, true)) {
                throw new OutOfMemoryError("a test's");
            }
        });
        Logger log = Logger.getLogger("org.eeoutbox.ra");
        log.setFilter(message -> {
            if (failed.get() && failedAgain.compareAndSet(false, true)) {
                throw new OutOfMemoryError("another of a test");
            }
            return true;
        });
        try {
            write(1);
            awaitAll();
        } finally {
            log.setFilter(null);
        }
        assertThat(failedAgain).isTrue();
    }

    /** The server would answer only when the lock is free, and the adapter wait for that for half a minute. */
    @Test
    void whoIsStoppedDoesNotWaitForAnAnswer() throws Exception {
        try (Connection other = server.dataSource().getConnection()) {
            other.setAutoCommit(false);
            other.createStatement().execute("LOCK TABLE pg_publication");
            Follower follower = follow(beans);
            await().atMost(PATIENCE)
                    .until(() -> !isNull("SELECT 1 FROM pg_stat_activity WHERE application_name = 'outbox-ra'"
                            + " AND wait_event_type = 'Lock'"));
            follower.stop();
            await().atMost(Duration.ofSeconds(15))
                    .until(() -> beans.state() != null && beans.state().phase() == LogState.Phase.STOPPED);
        }
    }

    /** So whoever is told of an event may look for it in vain at first; here for as long as a standby is away. */
    @Test
    void theLogTellsOfACommitBeforeOthersSeeIt() throws Exception {
        followAndWait();
        configure("synchronous_standby_names", "nobody");
        try {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                try {
                    write(1);
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            });
            await().atMost(PATIENCE).until(() -> beans.aggregates().size() == 1);
            assertThat(text("SELECT count(*) FROM outbox_event")).isEqualTo("0");
            configure("synchronous_standby_names", "");
            writer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(text("SELECT count(*) FROM outbox_event")).isEqualTo("1");
        } finally {
            configure("synchronous_standby_names", "");
        }
    }

    @Test
    void theServerIsTheOneThatWasAskedFor() throws Exception {
        String version = System.getProperty("outbox.tests.postgresql");
        assumeThat(version).isNotNull();
        assertThat(text("SHOW server_version").split("\\.")[0]).isEqualTo(version);
    }

    private static long lagBytes() throws SQLException {
        return Long.parseLong(text("SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), confirmed_flush_lsn)::bigint"
                + " FROM pg_replication_slots WHERE slot_name = 'outbox'"));
    }
}
