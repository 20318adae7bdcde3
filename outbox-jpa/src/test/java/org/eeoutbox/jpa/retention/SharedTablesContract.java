package org.eeoutbox.jpa.retention;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.PublishedArchive;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Test;

/** Retention where several applications share the tables. */
abstract class SharedTablesContract extends RetentionContract {

    private static final String DEFAULT = "outbox";
    private static final String HISTORY = "SELECT channel FROM outbox_published";

    private Schema tables;

    /** The same database with the privileges of the application. */
    DataSource ofApplication() {
        return dataSource();
    }

    @Test
    void theLongestPeriodAppliesToInboxAuditAndHistory() throws SQLException {
        for (int age : List.of(50, 100)) {
            inbox(age);
            history(DEFAULT, days(age));
            update(
                    "INSERT INTO outbox_audit (id, at, actor, action, reason) VALUES (?, ?, 'ada', 'discard', ?)",
                    UUID.randomUUID(),
                    Instant.now().minus(days(10 * age)),
                    "age " + age);
        }
        new App("a", DEFAULT).inbox(days(90)).history(days(90)).audit(days(900)).start();

        new App("b", DEFAULT).start().run();

        assertThat(keys()).containsExactly("50");
        assertThat(texts("SELECT aggregateid FROM outbox_inbox_sequence WHERE consumer = 'ledger'"))
                .containsExactly("50");
        assertThat(texts("SELECT reason FROM outbox_audit")).containsExactly("age 50");
        assertThat(texts(HISTORY)).hasSize(1);
    }

    @Test
    void aStoppedApplicationIsHonouredUntilItsRowsHaveExpired() throws SQLException {
        new App("a", "a").inbox(days(90)).start();
        App b = new App("b", "b").start();
        inbox(89);

        stopped("a", 89);
        b.run();
        assertThat(keys()).containsExactly("89");
        assertThat(abandoned()).containsExactly("a outbox.inbox.retention=90d");

        stopped("a", 400);
        b.run();
        assertThat(keys()).isEmpty();
        assertThat(texts("SELECT DISTINCT source FROM outbox_inbox_sequence")).containsExactly("b");
    }

    @Test
    void anApplicationThatNothingRenewsNeverLapses() throws SQLException {
        App a = new App("a", "a").inbox(days(90));
        a.hasTimer = false;
        a.start();
        inbox(50);
        stopped("a", 400);

        new App("b", "b").start().run();

        assertThat(keys()).containsExactly("50");
    }

    @Test
    void anApplicationCanLowerItsPeriodsAndRemoveItsArchive() throws SQLException {
        new App("a", "a").inbox(days(90)).history(days(90)).archive("A").start();
        inbox(50);
        history("a", days(50));

        new App("a", "a").start();
        new App("b", "b").start().run();

        assertThat(keys()).isEmpty();
        assertThat(texts(HISTORY)).isEmpty();
    }

    @Test
    void historyWaitsForAnArchiveHoweverLongItsApplicationIsStopped() throws SQLException {
        App a = new App("a", DEFAULT).archive("A").start();
        App b = new App("b", DEFAULT, "b").history(Duration.ZERO).start();
        history(DEFAULT, days(2));
        history("b", days(2));
        history("removed", days(2));
        stopped("a", 400);

        b.run();
        assertThat(texts(HISTORY)).hasSize(3);
        assertThat(abandoned()).containsExactly("a the archive A");

        a.run();
        assertThat(a.archived).containsExactlyInAnyOrder(DEFAULT, "removed");
        assertThat(texts(HISTORY)).isEmpty();
    }

    @Test
    void eachOfTwoArchivesGetsItsChannelsOnce() throws SQLException {
        App a = new App("a", DEFAULT, "a").archive("A").start();
        App b = new App("b", DEFAULT, "b").archive("B").start();
        for (String channel : List.of(DEFAULT, "a", "b")) {
            history(channel, days(2));
        }

        a.run();
        a.run();
        assertThat(texts(HISTORY)).hasSize(3);
        b.run();
        a.run();

        assertThat(texts(HISTORY)).isEmpty();
        assertThat(a.archived).containsExactlyInAnyOrder(DEFAULT, "a");
        assertThat(b.archived).containsExactlyInAnyOrder(DEFAULT, "b");
    }

    @Test
    void twoApplicationsWithOneArchiveClassGetOnlyTheirOwnChannels() throws SQLException {
        App a = new App("a", "a").archive("A").start();
        App b = new App("b", "b").archive("A").start();
        history("a", days(2));
        history("b", days(2));

        a.run();
        b.run();
        a.run();

        assertThat(a.archived).containsExactly("a");
        assertThat(b.archived).containsExactly("b");
        assertThat(texts(HISTORY)).isEmpty();
    }

    @Test
    void anArchiveStillGetsAChannelThatItsApplicationHasDropped() throws SQLException {
        new App("shop-1", "a", "dropped").archive("A").start();
        history("dropped", days(2));
        App next = new App("shop-2", "a").archive("A").start();

        next.run();

        assertThat(next.archived).containsExactly("dropped");
    }

    @Test
    void aParkedCopyReachesNoArchive() throws SQLException {
        App a = new App("a", "a", "listed@home").archive("A").start();
        for (String channel : List.of("a", "a@crm", "listed@home")) {
            history(channel, days(2));
        }

        a.run();

        assertThat(a.archived).containsExactlyInAnyOrder("a", "listed@home");
        assertThat(texts(HISTORY)).isEmpty();
    }

    @Test
    void anArchiveContinuesUnderAnotherName() throws SQLException {
        new App("shop-1", DEFAULT).archive("A").start();
        history(DEFAULT, days(2));
        App renamed = new App("shop-2", DEFAULT).archive("A").start();

        renamed.run();
        assertThat(renamed.archived).containsExactly(DEFAULT);
        assertThat(texts(HISTORY)).isEmpty();

        stopped("shop-1", 1);
        assertThat(abandoned()).isEmpty();
        renamed.run();
        new App("shop-2", DEFAULT).start();
        history(DEFAULT, days(2));
        new App("b", "b").start().run();
        assertThat(texts(HISTORY)).as("nothing waits for the old name").isEmpty();
    }

    @Test
    void aNodeWithoutARelayRemovesOnlyWhatWaitsForItsArchive() throws SQLException {
        inbox(50);
        history(DEFAULT, days(2));
        new App("b", DEFAULT).start().retention.renew();
        assertThat(texts(HISTORY)).hasSize(1);

        App a = new App("a", DEFAULT).archive("A").start();
        a.retention.renew();

        assertThat(a.archived).containsExactly(DEFAULT);
        assertThat(texts(HISTORY)).isEmpty();
        assertThat(keys()).containsExactly("50");
    }

    @Test
    void aRelayWithoutHistoryWritesItForTheChannelsOfOthers() throws SQLException {
        new App("a", DEFAULT).start();
        new App("b", DEFAULT, "b").history(Duration.ZERO).start();
        OutboxStore store = new JdbcOutboxStore(ofRelay(), tables(), 8, RuleTable::hasHistory);
        store.open(Set.of(DEFAULT, "b"));

        for (String channel : List.of(DEFAULT, "b")) {
            update(
                    "INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                            + " content_type, occurred_at) VALUES (?, 0, ?, 't', 'a', 't', 1, 'text/plain', ?)",
                    channel,
                    UUID.randomUUID(),
                    Instant.now());
            try (Claim claim = store.claim(new ShardId(channel, 0), new Limits(10, 1 << 20, Duration.ofMinutes(1)))
                    .orElseThrow()) {
                claim.settle(Outcome.published(claim.events()));
            }
        }

        assertThat(count("outbox_event")).isZero();
        assertThat(texts(HISTORY)).containsExactly(DEFAULT);
    }

    @Test
    void aCounterExpiresOnlyIfEveryUserOfItsChannelAgrees() throws SQLException {
        execute("DELETE FROM outbox_aggregate");
        for (String channel : List.of(DEFAULT, "forever", "longer", "b")) {
            update(
                    "INSERT INTO outbox_aggregate (channel, aggregatetype, aggregateid, last_sequence, idle_sequence,"
                            + " idle_since) VALUES (?, 't', 'a', 1, 1, ?)",
                    channel,
                    Instant.now().minus(days(10)));
        }
        // The expiry has started: it would otherwise wait for the application that keeps its counters.
        execute("UPDATE outbox_schema SET applied_at = CURRENT_TIMESTAMP WHERE version = -2");
        new App("a", DEFAULT, "forever").start();
        new App("c", "longer").counters(days(20)).start();

        new App("b", DEFAULT, "b").counters(days(1)).start().run();

        assertThat(texts("SELECT channel FROM outbox_aggregate"))
                .containsExactlyInAnyOrder(DEFAULT, "forever", "longer");
    }

    @Test
    void applicationsWithOneWarNameAreToldApart() {
        assertThat(Application.name("ROOT", List.of("shop.Placed", "billing")))
                .startsWith("ROOT#")
                .isEqualTo(Application.name("ROOT", List.of("billing", "shop.Placed")))
                .isNotEqualTo(Application.name("ROOT", List.of("stock.Counted", "billing")));
    }

    /** An application with the default settings. */
    final class App {
        /** The channel of each event that its archive got. */
        final List<String> archived = new ArrayList<>();

        private final String name;
        private final Set<String> channels;
        private Duration history = days(1);
        private Duration inbox = days(14);
        private Duration audit = days(365);
        private Optional<Duration> counters = Optional.empty();
        private String archive = "";
        private boolean hasTimer = true;
        private Retention retention;

        App(String name, String... channels) {
            this.name = name;
            this.channels = Set.of(channels);
        }

        App history(Duration period) {
            history = period;
            return this;
        }

        App inbox(Duration period) {
            inbox = period;
            return this;
        }

        App audit(Duration period) {
            audit = period;
            return this;
        }

        App counters(Duration period) {
            counters = Optional.of(period);
            return this;
        }

        App archive(String className) {
            archive = className;
            return this;
        }

        App start() {
            PublishedArchive bean = events -> events.forEach(
                    each -> archived.add(each.event().message().channel().orElseThrow()));
            Application application = new Application(
                    name,
                    channels,
                    new RetentionPeriods(history, audit, inbox, counters),
                    archive.isEmpty() ? List.of() : List.of(bean),
                    archive,
                    hasTimer);
            Registration registration = new Registration(application, Optional.of(ofApplication()), tables());
            registration.renew();
            retention = new Retention(ofRelay(), tables(), registration, System::nanoTime);
            return this;
        }

        void run() {
            retention.run();
        }
    }

    void history(String channel, Duration age) throws SQLException {
        Instant at = Instant.now().minus(age);
        update(
                "INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                        + " schema_version, content_type, occurred_at, published_at)"
                        + " VALUES (?, 0, 1, ?, 't', 'a', 't', 1, 'text/plain', ?, ?)",
                channel,
                UUID.randomUUID(),
                at,
                at);
    }

    /** A key and a sequence, both named after their age in days. */
    private void inbox(int age) throws SQLException {
        String name = Integer.toString(age);
        update(
                "INSERT INTO outbox_inbox (consumer, event_id, processed_at) VALUES ('ledger', ?, ?)",
                name,
                Instant.now().minus(days(age)));
        update(
                "INSERT INTO outbox_inbox_sequence (consumer, source, aggregatetype, aggregateid, last_sequence,"
                        + " seen_on) VALUES ('ledger', '/s', 't', ?, 1, ?)",
                name,
                LocalDate.now(ZoneOffset.UTC).minusDays(age));
    }

    /** Makes an application's rules as old as they would be so many days after it has stopped. */
    private void stopped(String application, int days) throws SQLException {
        List<Object[]> rules = inTransaction(sql -> sql.list(
                row -> new Object[] {
                    row.getLong(1) - days(days).toMillis(),
                    row.getObject(2, LocalDate.class).minusDays(days),
                    application,
                    row.getString(3),
                    row.getString(4)
                },
                "SELECT sequence_before, seen_on, aggregatetype, aggregateid FROM outbox_inbox_sequence"
                        + " WHERE source = ?",
                application));
        for (Object[] rule : rules) {
            update(
                    "UPDATE outbox_inbox_sequence SET sequence_before = ?, seen_on = ?"
                            + " WHERE source = ? AND aggregatetype = ? AND aggregateid = ?",
                    rule);
        }
    }

    private List<String> abandoned() throws SQLException {
        return inTransaction(RetentionRules::read).abandoned().stream()
                .map(rule -> rule.application() + " " + rule.setting())
                .toList();
    }

    private List<String> keys() throws SQLException {
        return texts("SELECT event_id FROM outbox_inbox");
    }

    private void update(String text, Object... parameters) throws SQLException {
        inTransaction(sql -> sql.update(text, parameters));
    }

    private <T> T inTransaction(Sql.Work<T> work) throws SQLException {
        return new SqlRunner(dataSource(), tables()::context, Duration.ofMinutes(1)).commit(work);
    }

    private Schema tables() {
        if (tables == null) {
            tables = new Schema(dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        }
        return tables;
    }

    private static Duration days(int days) {
        return Duration.ofDays(days);
    }
}
