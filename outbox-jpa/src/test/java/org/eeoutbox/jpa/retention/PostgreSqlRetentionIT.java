package org.eeoutbox.jpa.retention;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.spi.PublishedArchive.Published;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@Tag("guard")
class PostgreSqlRetentionIT extends SharedTablesContract {

    private static PostgreSqlServer postgres;

    @BeforeAll
    static void start() {
        postgres = PostgreSqlServer.startPooled();
        postgres.install();
        postgres.as("outbox_relay");
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Override
    DataSource dataSource() {
        return postgres.owner();
    }

    @Override
    DataSource ofRelay() {
        return postgres.as("outbox_relay");
    }

    @Override
    DataSource ofApplication() {
        return postgres.as("outbox_application");
    }

    @Test
    void aPartitionStaysForTheLongestPeriodAndForEveryArchive() throws SQLException {
        String old = partition(OffsetDateTime.now().minusHours(80));
        String young = partition(OffsetDateTime.now().minusHours(30));
        history("a", Duration.ofHours(80));
        history("b", Duration.ofHours(80));
        history("a", Duration.ofHours(30));
        App a = new App("a", "a").history(Duration.ofDays(3)).archive("A").start();
        App b = new App("b", "b").archive("B").start();

        new App("c", "c").start().run();
        a.run();
        assertThat(partitions()).contains(old, young);

        b.run();
        assertThat(partitions()).contains(young).doesNotContain(old);
        assertThat(a.archived).containsExactly("a");
        assertThat(b.archived).containsExactly("b");
    }

    @AfterEach
    void dropPartitions() throws SQLException {
        for (String partition : partitions()) {
            execute("DROP TABLE " + partition);
        }
    }

    @Test
    void partitionsAreMadeAheadAndRowsGoThere() throws SQLException {
        retention(Duration.ofDays(1)).run();
        retention(Duration.ofDays(1)).run();
        assertThat(partitions()).hasSize(4);
        published(OffsetDateTime.now().plusMinutes(1), 3);
        assertThat(count("outbox_published")).isEqualTo(3);
        assertThat(count("outbox_published_default")).isZero();
    }

    @Test
    void aLongRetentionHasPartitionsOfDays() throws SQLException {
        retention(Duration.ofDays(30)).run();
        assertThat(partitions()).hasSize(4).allMatch(name -> name.matches("outbox_published_p\\d{8}"));
    }

    @Test
    void theFirstPartitionBeginsAfterTheRowsThatHaveComeBeforeIt() throws SQLException {
        published(OffsetDateTime.now(), 3);
        retention(Duration.ofDays(30)).run();
        assertThat(partitions()).hasSize(4);
        published(OffsetDateTime.now().plusMinutes(1), 2);
        assertThat(count("outbox_published_default")).isEqualTo(3);
        assertThat(count("outbox_published")).isEqualTo(5);
    }

    /** The place of a row is chosen before its lock is there, and must still be right after a wait for a new partition. */
    @Test
    void whatIsSettledWhileTheFirstPartitionIsMadeKeepsItsPlace() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (Connection reader = dataSource().getConnection();
                Statement statement = reader.createStatement()) {
            reader.setAutoCommit(false);
            while (partitions().size() < 4) {
                statement.execute("LOCK TABLE outbox_published_default IN ACCESS SHARE MODE");
                Future<?> making =
                        threads.submit(() -> retention(Duration.ofDays(1)).run());
                awaitWaiting(1, making);
                Future<?> settling = threads.submit(() -> {
                    published(OffsetDateTime.now(), 1);
                    return null;
                });
                awaitWaiting(2, making);
                reader.rollback();
                making.get();
                settling.get();
                execute("TRUNCATE outbox_published");
            }
        } finally {
            threads.shutdown();
        }
    }

    /** Until so many wait for the default partition, or the retention has given up. */
    private void awaitWaiting(int sessions, Future<?> making) throws SQLException {
        while (!making.isDone()
                && count("pg_locks WHERE NOT granted AND relation = 'outbox_published_default'::regclass") < sessions) {
            Thread.onSpinWait();
        }
    }

    @Test
    void anOldPartitionIsArchivedAndDropped() throws SQLException {
        String old = partition(OffsetDateTime.now().minusHours(30));
        String young = partition(OffsetDateTime.now().minusHours(5));
        published(OffsetDateTime.now().minusHours(30).truncatedTo(ChronoUnit.HOURS), 2_100);
        published(OffsetDateTime.now().minusHours(5).truncatedTo(ChronoUnit.HOURS), 4);
        List<UUID> archived = new ArrayList<>();
        retention(
                        Duration.ofDays(1),
                        events ->
                                events.forEach(each -> archived.add(each.event().id())))
                .run();
        assertThat(partitions()).contains(young).doesNotContain(old);
        assertThat(archived).hasSize(2_100).doesNotHaveDuplicates();
        assertThat(count("outbox_published")).isEqualTo(4);
    }

    @Test
    void aPartitionThatSomebodyElseMadeIsLeftAlone() throws SQLException {
        execute("CREATE TABLE foreign_p PARTITION OF outbox_published"
                + " FOR VALUES FROM ('2020-01-01 00:00Z') TO ('2020-01-02 00:00Z')");
        execute("CREATE TABLE f PARTITION OF outbox_published"
                + " FOR VALUES FROM ('2020-01-02 00:00Z') TO ('2020-01-03 00:00Z')");
        try {
            retention(Duration.ofDays(1)).run();
            assertThat(partitions()).hasSize(4);
        } finally {
            execute("DROP TABLE foreign_p, f");
        }
    }

    /** Of the kind that Debezium makes unless told otherwise; it refuses the DELETE of a row that nothing identifies. */
    @Test
    void aPublicationOfAllTablesDoesNotKeepTheHistory() throws SQLException {
        retention(Duration.ofDays(1)).run();
        published(OffsetDateTime.now().minusHours(30), 5);
        published(OffsetDateTime.now().plusMinutes(1), 3);
        DatabaseServer.execute(postgres.superuser(), "CREATE PUBLICATION everything FOR ALL TABLES");
        try {
            retention(Duration.ofDays(1)).run();
            assertThat(count("outbox_published")).isEqualTo(3);
            for (String partition : partitions()) {
                DatabaseServer.execute(postgres.superuser(), "DELETE FROM " + partition);
            }
            assertThat(count("outbox_published")).isZero();
        } finally {
            DatabaseServer.execute(postgres.superuser(), "DROP PUBLICATION everything");
        }
    }

    @Test
    void aPartitionThatIsInUseIsDroppedLaterAndNobodyWaitsForIt() throws SQLException {
        String old = partition(OffsetDateTime.now().minusHours(30));
        published(OffsetDateTime.now().minusHours(30).truncatedTo(ChronoUnit.HOURS), 5);
        List<Published> archived = new ArrayList<>();
        try (Connection reader = dataSource().getConnection();
                Statement statement = reader.createStatement()) {
            reader.setAutoCommit(false);
            statement.executeQuery("SELECT COUNT(*) FROM outbox_published").close();
            retention(Duration.ofDays(1), archived::addAll).run();
            assertThat(partitions()).contains(old);
            assertThat(archived).as("it would be archived at every turn").isEmpty();
            assertThat(count("outbox_published"))
                    .as("a million rows would not be deleted one by one either")
                    .isEqualTo(5);
            reader.rollback();
        }
        retention(Duration.ofDays(1), events -> {
                    assertThat(lockedOut()).as("an archive may take its time").isZero();
                    archived.addAll(events);
                })
                .run();
        assertThat(archived).hasSize(5);
        assertThat(partitions()).doesNotContain(old);
        assertThat(count("outbox_published")).isZero();
    }

    /** How many locks there are that the relay's settlements would wait for. */
    private int lockedOut() {
        try {
            return count("pg_locks WHERE relation = 'outbox_published'::regclass AND mode = 'AccessExclusiveLock'");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aRoleWithoutTheRightToMakePartitionsCleansInBatches() throws SQLException {
        published(OffsetDateTime.now().minusHours(30), 1_200);
        published(OffsetDateTime.now(), 3);
        DataSource limited = postgres.as("outbox_relay");
        execute("REVOKE CREATE ON SCHEMA public FROM outbox_relay");
        try {
            new Retention(
                            limited,
                            new Schema(limited, Schema.Mode.VALIDATE, TableNames.DEFAULT),
                            new RetentionPeriods(Duration.ofDays(1), Duration.ofDays(1), Duration.ofDays(1)),
                            List.of(),
                            System::nanoTime)
                    .run();
        } finally {
            execute("GRANT CREATE ON SCHEMA public TO outbox_relay");
        }
        assertThat(count("outbox_published")).isEqualTo(3);
        assertThat(partitions()).isEmpty();
    }

    private String partition(OffsetDateTime at) throws SQLException {
        OffsetDateTime start = at.withOffsetSameInstant(ZoneOffset.UTC).truncatedTo(ChronoUnit.HOURS);
        String name = "outbox_published_p" + start.format(DateTimeFormatter.ofPattern("yyyyMMddHH"));
        execute("CREATE TABLE " + name + " PARTITION OF outbox_published FOR VALUES FROM ('" + start + "') TO ('"
                + start.plusHours(1) + "')");
        execute("ALTER TABLE " + name + " OWNER TO outbox_relay");
        return name;
    }

    private List<String> partitions() throws SQLException {
        return texts("SELECT relname FROM pg_class WHERE relname LIKE 'outbox\\_published\\_p2%' AND relkind = 'r'"
                + " ORDER BY relname");
    }
}
