package org.eeoutbox.jpa.sequence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.sequence.Producer.INTENT;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.Registration;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sequences stay in order across a restore and across counter expiry. Each part runs with its own role. */
abstract class SequenceContract {

    private static final Duration PERIOD = Duration.ofDays(30);

    private final AtomicLong clock = new AtomicLong();
    private DataSource owner;
    private OutboxOperations operations;
    Retention retention;
    Producer producer;
    Sql sql;

    @AutoClose
    private Connection connection;

    @AutoClose
    private StrictConsumer consumer;

    abstract DataSource emptyDatabase() throws SQLException;

    abstract DataSource as(String role);

    @BeforeEach
    void open() throws SQLException {
        owner = emptyDatabase();
        connection = owner.getConnection();
        sql = Producer.migrate(owner).context().on(connection);
        ageTables(PERIOD.plusDays(1));
        DataSource relay = as("outbox_relay");
        producer = new Producer(as("outbox_application"), relay);
        operations = producer.operations(as("outbox_operator"));
        retention = new Retention(
                relay,
                producer.schema,
                new RetentionPeriods(PERIOD, PERIOD, PERIOD, Optional.of(PERIOD)),
                List.of(),
                clock::get);
        consumer = new StrictConsumer();
    }

    @Test
    void aRestartOrdersNewEventsAfterTheLostOnes() throws SQLException {
        consumer.accepts(5, producer.publish("a", "a", "a", "lost", "lost"));
        sql.update("DELETE FROM outbox_aggregate WHERE aggregateid = 'lost'");
        sql.update("UPDATE outbox_aggregate SET last_sequence = 1");

        assertThat(operations.restartSequences(INTENT.asDryRun()).done()).isTrue();
        assertThat(consumer.receive(producer.publish("a"))).containsExactly("INVERSION");

        Outcome outcome = operations.restartSequences(INTENT);
        List<OutboxEvent> events = producer.publish("a", "a", "lost", "lost", "new");
        consumer.accepts(5, events);
        long first = events.get(0).sequence().orElseThrow();
        assertThat(first).isLessThan(1L << 53);
        assertThat(outcome.explanation()).contains("sequence " + first);
        assertThat(sql.strings("SELECT CONCAT(actor, ' ', action, ' ', reason) FROM outbox_audit"))
                .containsExactly("olga restart-sequences OPS-17");

        operations.restartSequences(INTENT);
        consumer.accepts(1, producer.publish("a"));
        assertThat(producer.publish("a")).as("never delivered").hasSize(1);
        assertThat(consumer.receive(producer.publish("a"))).containsExactly("GAP");
    }

    @Test
    void storedEventsPrecedeThoseAfterARestart() throws SQLException {
        consumer.accepts(3, producer.publish("held", "skipped", "pending"));
        UUID held = producer.quarantine("held", true);
        producer.quarantine("skipped", false);
        producer.fire("held", "pending");
        operations.restartSequences(INTENT);
        consumer.accepts(3, producer.publish("held", "skipped", "pending"));
        operations.republish(held, INTENT);
        consumer.accepts(4, producer.publish("skipped"));
    }

    @Test
    void idleCountersExpireAndTheirAggregatesReturnInOrder() throws SQLException {
        String[] many = IntStream.range(0, 120).mapToObj(i -> "é-" + i).toArray(String[]::new);
        consumer.accepts(120, producer.publish(many));
        consumer.accepts(1, producer.publish("active"));
        sweep();
        sweep();
        assertThat(ids("outbox_aggregate")).hasSize(121);

        age();
        consumer.accepts(1, producer.publish("active"));
        sweep();
        assertThat(ids("outbox_aggregate")).containsExactly("active");
        assertThat(producer.publish("active").get(0).sequence()).hasValue(3);

        consumer.accepts(2, producer.publish("é-7", "é-7"));
        expire();
        assertThat(ids("outbox_aggregate")).isEmpty();
        consumer.accepts(1, producer.publish("é-7"));
    }

    /** A pass raises the floor once, here for its first hundred counters. */
    @Test
    void aCounterAboveTheFloorIsKeptUntilTheFloorHasPassedIt() throws SQLException {
        producer.publish(IntStream.range(0, 100).mapToObj(i -> "b" + i).toArray(String[]::new));
        producer.publish("z");
        long last = 1_000_000_050_000_005L;
        sql.update("UPDATE outbox_aggregate SET last_sequence = ? WHERE aggregateid = 'z'", last);
        sweep();
        age();
        producer.publish("a");
        sweep();
        assertThat(ids("outbox_aggregate")).containsExactly("a", "z");

        expire();
        assertThat(ids("outbox_aggregate")).isEmpty();
        assertThat(producer.publish("z").get(0).sequence().orElseThrow()).isGreaterThan(last);
    }

    @Test
    void expiryRemovesOnlyTheSkipMarkersThatNoEventNeeds() throws SQLException {
        consumer.accepts(3, producer.publish("held", "ended", "followed"));
        UUID held = producer.quarantine("held", true);
        producer.quarantine("ended", false);
        producer.quarantine("followed", false);
        producer.fire("followed");
        sweep();
        assertThat(ids("outbox_blocked")).hasSize(3);
        expire();
        assertThat(ids("outbox_blocked")).containsExactly("followed", "held");
        consumer.accepts(3, producer.publish("held", "ended", "followed"));
        operations.republish(held, INTENT);
        consumer.accepts(2, producer.publish());
        assertThat(ids("outbox_blocked")).isEmpty();
    }

    @Test
    void anAggregateMayReturnWhileItExpires() throws Exception {
        consumer.accepts(3, producer.publish("before", "during", "snapshot"));
        sweep();
        age();
        try (Connection other = owner.getConnection()) {
            other.setAutoCommit(false);
            // The statement of an expiry that has not committed yet.
            Sql.verbatim(other)
                    .update("DELETE FROM outbox_aggregate WHERE channel = 'orders' AND aggregatetype = 'order'"
                            + " AND aggregateid = 'during'");
            FutureTask<List<OutboxEvent>> returning = new FutureTask<>(() -> producer.publish("during"));
            new Thread(returning).start();
            await().atMost(Duration.ofMinutes(1)).until(() -> sql.exists(waitingCapture()));
            other.commit();
            consumer.accepts(1, returning.get(1, TimeUnit.MINUTES));
            SequenceFloor.raiseStart(sql, SequenceFloor.START.read(sql) + 1);

            assertThat(Sql.verbatim(other).strings("SELECT aggregateid FROM outbox_aggregate"))
                    .hasSize(3);
            producer.fire(other, "before");
            sweep();
            assertThat(ids("outbox_aggregate")).containsExactly("before", "during");
            producer.fire(other, "snapshot");
            other.commit();
        }
        consumer.accepts(2, producer.publish());
    }

    /** A query that finds a row while capture waits for a counter. */
    String waitingCapture() {
        // MariaDB's driver puts the query timeout in front of the statement.
        return "SELECT 1 FROM information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID()"
                + " AND info LIKE '%INSERT INTO %aggregate%'";
    }

    @Test
    void aLateStartKeepsSequencesSmallWhileTheTablesAreNew() throws SQLException {
        consumer.accepts(2, producer.publish("a", "a"));
        ageTables(PERIOD.minusDays(1));
        expire();
        assertThat(producer.publish("b").get(0).sequence()).hasValue(1);

        ageTables(PERIOD.plusDays(1));
        sweep();
        sweep();
        assertThat(ids("outbox_aggregate"))
                .as("an open transaction may not see the floor yet")
                .hasSize(2);
        expire();
        assertThat(ids("outbox_aggregate")).isEmpty();
        consumer.accepts(1, producer.publish("a"));
    }

    @Test
    void theJumpIsAnnouncedTwoWeeksBeforeAndLogged() throws SQLException {
        List<String> log = new ArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.retention");
        logger.setFilter(
                line -> !log.add(line.getLevel() + " " + line.getMessage().substring(0, 10)));
        try {
            producer.publish("a");
            for (int daysLeft : List.of(15, 13, 12, -1, -2)) {
                ageTables(PERIOD.minusDays(daysLeft));
                log.add(daysLeft + " days");
                sweep();
            }
        } finally {
            logger.setFilter(null);
        }

        assertThat(log)
                .filteredOn(line -> line.matches(".*(days|OUTBOX-13.)"))
                .containsExactly(
                        "15 days", "13 days", "WARNING OUTBOX-137", "12 days", "-1 days", "INFO OUTBOX-138", "-2 days");
    }

    @Test
    void aLateStartDoesNotWaitIfSequencesAreLargeAlready() throws SQLException {
        ageTables(Duration.ZERO);
        operations.restartSequences(INTENT);
        producer.publish("a");
        expire();
        assertThat(ids("outbox_aggregate")).isEmpty();
    }

    @Test
    void aLateStartWaitsForAnApplicationThatKeepsItsCounters() throws SQLException {
        RetentionPeriods forever = new RetentionPeriods(PERIOD, PERIOD, PERIOD);
        Application keeping = new Application("keeping", Set.of("orders"), forever, List.of(), "", true);
        new Registration(keeping, Optional.of(as("outbox_application")), producer.schema).renew();
        producer.publish("a");
        expire();
        assertThat(producer.publish("b").get(0).sequence()).hasValue(1);
    }

    @Test
    void noCounterExpiresWhileTheFloorsRowsAreMissing() throws SQLException {
        ageTables(PERIOD.plusDays(1));
        sql.update("DELETE FROM outbox_schema WHERE version < 0");
        producer.publish("a");
        expire();
        assertThat(ids("outbox_aggregate")).containsExactly("a");

        assertThat(new Migrations(connection, producer.schema.dialect(), producer.schema.names()).check(true, "."))
                .isEmpty();
        expire();

        assertThat(ids("outbox_aggregate")).isEmpty();
    }

    /** Leaves the time of version 1 alone, by which a running node recognizes its tables. */
    void ageTables(Duration age) throws SQLException {
        sql.update(
                "UPDATE outbox_schema SET applied_at = ? WHERE version = 2",
                sql.now().minus(age));
    }

    private void expire() throws SQLException {
        sweep();
        age();
        sweep();
    }

    void sweep() {
        clock.addAndGet(PERIOD.toNanos());
        retention.run();
    }

    private void age() throws SQLException {
        sql.update(
                "UPDATE outbox_aggregate SET idle_since = ? WHERE idle_since IS NOT NULL",
                sql.now().minus(PERIOD.plusMinutes(1)));
    }

    private List<String> ids(String table) throws SQLException {
        return sql.strings("SELECT aggregateid FROM " + table + " ORDER BY aggregateid");
    }
}
