package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionTimeoutException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.tests.multinode.Deployed.Source;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An event costs the same beside a backlog of 1,000 and of 10,000 rows, although the tables were empty when PostgreSQL last
 * looked at them. Autovacuum is off, as it is in effect for an incident's first minute.
 */
@NullMarked
class PostgreSqlPlansIT extends Releases {

    private static final String TABLES = "outbox_event, outbox_waiting, outbox_blocked, outbox_quarantine,"
            + " outbox_aggregate, outbox_inbox, outbox_inbox_sequence, outbox_audit";
    private static final int ORDERS = 15;

    /** Every write, the search for an event to cancel, and the reading of an aggregate's block and queue. */
    private static final Pattern CANCELS_OR_RESUMES = Pattern.compile(
            "(INSERT|UPDATE|DELETE) (?!OF)| AS due |SELECT id, position, sequence|^(?!.*UNION).*outbox_blocked");

    enum Statistics {
        NEVER_ANALYZED,
        /** The tables have pages, but no live rows. */
        ANALYZED_EMPTY,
        /** The tables have no pages. */
        VACUUMED_EMPTY
    }

    @ApplicationScoped
    static class Reminders {
        @Inject
        OutboxSchedule schedule;

        @Transactional
        boolean cancel(OutboxMessage reminder) {
            return schedule.cancel(reminder).inTime();
        }
    }

    private int rounds;
    private volatile boolean failing;

    @Override
    DatabaseServer startServer() {
        return Postgres.startNonDurable("autovacuum=off", "shared_preload_libraries=pg_stat_statements");
    }

    @Test
    @Tag("smoke")
    void noStatementGrowsWithABrokersBacklogAfterAVacuum() throws SQLException {
        noStatementGrowsWithTheBacklog(Statistics.VACUUMED_EMPTY, Source.LOOPBACK);
    }

    @ParameterizedTest
    @CsvSource({
        "NEVER_ANALYZED, LOOPBACK",
        "NEVER_ANALYZED, LOCAL",
        "ANALYZED_EMPTY, LOOPBACK",
        "ANALYZED_EMPTY, LOCAL",
        "VACUUMED_EMPTY, LOCAL"
    })
    void noStatementGrowsWithTheBacklog(Statistics statistics, Source source) throws SQLException {
        RelayRights.toAnalyze(database);
        Release release = start(statistics, source);
        SoftAssertions softly = new SoftAssertions();

        IncidentRows.add(database, 1, 1_000);
        softly.assertThat(awaitStatistics(1_000)).as("analyzed").isTrue();
        StatementCosts small = round(release);
        IncidentRows.add(database, 1_001, 10_000);
        softly.assertThat(awaitStatistics(10_000)).as("analyzed again").isTrue();
        StatementCosts large = round(release);

        softly.assertThat(large.buffers()).hasSizeGreaterThan(20);
        softly.assertThat(large.grownSince(small)).isEmpty();
        softly.assertAll();
    }

    @ParameterizedTest
    @EnumSource
    void cancellingAndResumingNeedNoStatistics(Statistics statistics) throws IOException, SQLException {
        RelayRights.ofRelease12(database);
        Release release = start(statistics, Source.LOCAL);

        IncidentRows.add(database, 1, 1_000);
        StatementCosts small = round(release);
        IncidentRows.add(database, 1_001, 10_000);
        StatementCosts large = round(release);

        assertThat(large.buffers().keySet()).anyMatch(statement -> statement.contains(" AS due "));
        assertThat(large.grownSince(small))
                .filteredOn(CANCELS_OR_RESUMES.asPredicate())
                .isEmpty();
    }

    /** Returns a node whose connections have made their plans for the empty tables. */
    private Release start(Statistics statistics, Source source) throws SQLException {
        database.execute(
                "TRUNCATE " + TABLES,
                "DELETE FROM pg_statistic WHERE starelid = ANY (CAST('{" + TABLES + "}' AS regclass[]))");
        if (statistics != Statistics.NEVER_ANALYZED) {
            IncidentRows.add(database, 1, 2_000);
            for (String table : TABLES.split(", ", -1)) {
                database.execute("DELETE FROM " + table + "; SELECT pg_stat_force_next_flush()", "SELECT 1");
            }
            database.execute(statistics == Statistics.ANALYZED_EMPTY ? "ANALYZE" : "VACUUM ANALYZE");
        }
        settings.put("outbox.payload.keys", "k1:AAECAwQFBgcICQoLDA0ODw==");
        settings.put("outbox.consumer.circuit-breaker", "false");
        settings.put("outbox.consumer.attempts.min-delay", "1h");
        settings.put("outbox.consumer.attempts.max-delay", "1h");
        useBroker(source);
        Shop.billing = event -> {
            if (failing && event.order().startsWith("failing")) {
                throw new IllegalStateException("The tax service is down.");
            }
        };
        Release release =
                deploy(Shop.Placed.class, Shop.Paid.class, Shop.Billing.class, Shop.Shipping.class, Reminders.class);
        var operations = new OperationsDatabase(database.operator, database.schema).as("olga");
        Deployed.eventually(() ->
                operations.pauseConsumer("orders", "shipping", Deployed.WHY).done());
        Deployed.eventually(() -> release.node().isPaused("shipping"));
        for (int n = 0; n < 2 * ORDERS; n++) {
            release.fire(List.of(reminder("early")));
            cancel(release, reminder("early"));
        }
        round(release);
        return release;
    }

    @AfterEach
    void resetBilling() {
        Shop.billing = event -> {};
    }

    /** Returns false instead of failing, so that the test goes on to name the statements that grow. */
    private boolean awaitStatistics(int rows) {
        String stale =
                "SELECT relname FROM pg_class WHERE 2 * reltuples < ? AND oid = ANY (CAST(ARRAY['outbox_waiting',"
                        + " 'outbox_blocked', 'outbox_quarantine', 'outbox_aggregate', 'outbox_audit'] AS regclass[]))";
        try {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> database.strings(stale, rows).isEmpty());
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    /** Events succeed, fail, wait behind a failure and resume, and others are scheduled and then cancelled or released. */
    private StatementCosts round(Release release) throws SQLException {
        StatementCosts.reset(database);
        String round = "-" + ++rounds + "-";
        failing = true;
        for (int n = 0; n < ORDERS; n++) {
            OutboxMessage cancelled = reminder("cancelled" + round + n);
            release.fire(List.of(
                    new Shop.Placed("sound" + round + n, rounds),
                    new Shop.Placed("failing" + round + n, rounds),
                    new Shop.Placed("failing" + round + n, rounds),
                    reminder("reminded" + round + n),
                    cancelled));
            cancel(release, cancelled);
        }
        awaitCount(ORDERS, "outbox_waiting WHERE reason = 'blocked' AND aggregateid LIKE 'failing%'");
        failing = false;
        // Locks the shards first, as a relay does.
        database.execute("SELECT 1 FROM outbox_shard FOR UPDATE; UPDATE outbox_waiting SET available_at = now()"
                + " WHERE reason IN ('retry', 'scheduled') AND aggregateid LIKE '%" + round + "%'");
        awaitCount(4 * ORDERS, "effect WHERE name = 'billing " + rounds + "'");
        awaitCount(0, "outbox_event WHERE channel <> 'orders@shipping'");
        return StatementCosts.read(database);
    }

    private static void cancel(Release release, OutboxMessage reminder) {
        Application application = release.application();
        assertThat(application.call(
                        () -> application.beans().select(Reminders.class).get().cancel(reminder)))
                .isTrue();
    }

    private OutboxMessage reminder(String order) {
        return OutboxMessage.about("order", order)
                .type("order.placed")
                .channel("orders")
                .json("{\"order\":\"" + order + "\",\"quantity\":" + rounds + "}")
                .unordered()
                .availableAt(Instant.now().plus(Duration.ofDays(1)))
                .cancellable()
                .build();
    }

    private void awaitCount(int expected, String rows) {
        Deployed.eventually(
                () -> database.strings("SELECT COUNT(*) FROM " + rows).contains(Integer.toString(expected)));
    }
}
