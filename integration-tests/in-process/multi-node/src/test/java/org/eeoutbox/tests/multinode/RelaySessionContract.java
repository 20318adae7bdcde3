package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.multinode.Deployed.eventually;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.jdbc.TimedSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.relay.engine.BrokerDestination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.health.TablesReadiness;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A relay on a real database, while its JVM pauses or another session locks the history. */
abstract class RelaySessionContract {

    private static final Set<String> CHANNELS = Set.of("orders");
    private static final ShardId SHARD = new ShardId("orders", 0);
    private static final Duration HOLD = Duration.ofSeconds(8);
    private static final AtomicInteger PREFIXES = new AtomicInteger();

    private final CompletableFuture<Long> sentAt = new CompletableFuture<>();
    private final CompletableFuture<Void> ack = new CompletableFuture<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<Boolean> readinessAfterFailures = new CopyOnWriteArrayList<>();
    private final TablesReadiness readiness = new TablesReadiness();

    /** Until it is complete, the relay's threads stop when they next read the clock. */
    private volatile CompletableFuture<Boolean> pause = CompletableFuture.completedFuture(true);

    private Schema schema;
    private SqlRunner tables;
    private OutboxStore otherNode;
    private Relay relay;

    abstract DatabaseServer server();

    /** A statement that blocks writers of the history until its connection is closed. */
    abstract String lockHistory();

    @BeforeEach
    void storeAnEvent() throws SQLException {
        DataSource source = server().dataSource();
        schema = new Schema(source, Schema.Mode.CREATE, new TableNames(null, "t" + PREFIXES.incrementAndGet() + "_"));
        tables = new SqlRunner(source, schema::context);
        otherNode = new JdbcOutboxStore(source, schema, 1, true);
        otherNode.open(CHANNELS);
        tables.read(sql -> sql.update(
                "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version, sequence,"
                        + " content_type, occurred_at) VALUES ('orders', 0, ?, 'order', 'a', 'placed', 1, 1, 'text/plain', CURRENT_TIMESTAMP)",
                UUID.randomUUID()));
    }

    @AfterEach
    void stopTheRelay() {
        pause.complete(true);
        ack.complete(null);
        relay.stop(HOLD);
    }

    @Test
    void aShortPauseLateInAClaimKeepsTheSession() {
        start(server().dataSource());
        awaitClaimAge(HOLD.multipliedBy(3).dividedBy(4));

        pause = new CompletableFuture<Boolean>().completeOnTimeout(true, HOLD.toMillis() / 3, TimeUnit.MILLISECONDS);
        pause.join();
        ack.complete(null);

        awaitPublished();
        assertThat(failures).isEmpty();
    }

    @Test
    void aFrozenNodeLosesItsShard() {
        start(server().dataSource());
        awaitClaimAge(HOLD.dividedBy(5));

        pause = new CompletableFuture<>();
        long frozenAt = System.nanoTime();

        eventually(() -> {
            Duration frozen = Duration.ofNanos(System.nanoTime() - frozenAt);
            Optional<OutboxStore.Claim> claim = otherNode.claim(SHARD, new OutboxStore.Limits(1, 1 << 20, HOLD));
            claim.ifPresentOrElse(
                    OutboxStore.Claim::close, () -> assertThat(frozen).isLessThan(HOLD.plusSeconds(4)));
            return claim.isPresent();
        });
    }

    @Test
    void theNodeStaysReadyWhileTheHistoryIsLocked() throws SQLException {
        try (Connection indexBuild = server().dataSource().getConnection()) {
            // The statement is cancelled after 10 s, which leaves the database 2 s to respond.
            start(new TimedSource(server().dataSource(), Duration.ofSeconds(12)));
            indexBuild.setAutoCommit(false);
            schema.context().on(indexBuild).execute(lockHistory());
            ack.complete(null);

            eventually(() -> !readinessAfterFailures.isEmpty());
        }

        awaitPublished();
        assertThat(readinessAfterFailures).as("after %s", failures).containsOnly(true);
    }

    private void start(DataSource source) {
        BrokerDestination broker = event -> {
            sentAt.complete(System.nanoTime());
            return ack;
        };
        RelayListener recorder = new RelayListener() {
            @Override
            public void storeFailed(Throwable cause) {
                failures.add(cause);
                readinessAfterFailures.add(readiness.isUp());
            }
        };
        Duration delay = Duration.ofMillis(20);
        RelayConfig.Retry retry = new RelayConfig.Retry(1, delay, delay);
        relay = new Relay(
                new JdbcOutboxStore(source, schema, 1, true),
                Destinations.all(broker),
                CHANNELS,
                new RelayConfig(100, 1 << 20, HOLD, Duration.ofHours(1), delay, delay, 1, retry, Map.of()),
                new RelayRuntime(
                        Thread::new,
                        this::nanoTime,
                        () -> 0.5,
                        (event, cause) -> FailureClassifier.Trouble.UNKNOWN,
                        List.of(readiness.listener(), recorder)));
        relay.start();
        relay.heartbeat();
        eventually(sentAt::isDone);
    }

    private long nanoTime() {
        pause.join();
        return System.nanoTime();
    }

    private void awaitClaimAge(Duration age) {
        eventually(() -> System.nanoTime() - sentAt.join() > age.toNanos());
    }

    private void awaitPublished() {
        eventually(() -> tables.read(sql -> sql.exists("SELECT 1 FROM outbox_published")));
    }
}
