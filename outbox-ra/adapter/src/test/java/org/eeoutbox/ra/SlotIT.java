package org.eeoutbox.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the adapter needs of a server, and what becomes of events when slot or publication are not what they were. */
@Tag("guard")
class SlotIT extends FollowedServer {

    @Test
    @Tag("smoke")
    void aSlotThatIsDroppedIsMadeAnewAndTheGapIsTold() throws Exception {
        followAndWait();
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            execute("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE active");
            execute("SELECT pg_drop_replication_slot('outbox')");
            return true;
        });
        int before = beans.states().size();
        await().atMost(PATIENCE)
                .until(() -> beans.states().stream().skip(before - 1L).anyMatch(LogState::gap) && beans.isLive());
        write(1);
        awaitAll();
    }

    @Test
    void aLostSlotIsMadeAnewAndTheGapIsTold() throws Exception {
        Follower first = follow(beans);
        await().atMost(PATIENCE).until(beans::isLive);
        first.stop();
        await().atMost(PATIENCE).until(() -> isNull("SELECT max(active_pid) FROM pg_replication_slots"));
        configure("max_slot_wal_keep_size", "64MB");
        try {
            await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> {
                execute("INSERT INTO other SELECT repeat('x', 1000) FROM generate_series(1, 30000)");
                execute("SELECT pg_switch_wal()");
                execute("CHECKPOINT");
                return "lost".equals(text("SELECT wal_status FROM pg_replication_slots"));
            });
        } finally {
            configure("max_slot_wal_keep_size", "-1");
            execute("TRUNCATE other");
        }
        Beans second = new Beans();
        follow(second);
        await().atMost(PATIENCE).until(second::isLive);
        assertThat(second.states().get(0).gap()).isTrue();
        write(1);
        await().atMost(PATIENCE).until(() -> second.aggregates().contains("0"));
    }

    /** PostgreSQL 18 goes on without a word and leaves the rows out; others break the stream. */
    @Test
    void aPublicationThatIsDroppedIsMadeAnewAndTheGapIsTold() throws Exception {
        followAndWait();
        execute("DROP PUBLICATION outbox");
        write(1);
        await().atMost(PATIENCE).until(() -> gaps() >= 2 && beans.isLive());
        write(1);
        await().atMost(PATIENCE).until(() -> beans.aggregates().contains("1"));
    }

    /** The role that the documentation has users make. Its slot would keep the log until a person has come. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DROP PUBLICATION outbox|CREATE PUBLICATION outbox FOR TABLE public.outbox_event",
                "ALTER PUBLICATION outbox DROP TABLE outbox_event|ALTER PUBLICATION outbox ADD TABLE public.outbox_event",
                "ALTER PUBLICATION outbox SET (publish = 'delete')|ALTER PUBLICATION outbox SET (publish = 'insert, delete')",
                "ALTER PUBLICATION outbox SET TABLE outbox_event (id)"
                        + "|BEGIN; ALTER PUBLICATION outbox DROP TABLE public.outbox_event;"
                        + " ALTER PUBLICATION outbox ADD TABLE public.outbox_event; COMMIT"
            })
    void aPublicationThatTheRoleMayNotMendIsAskedForAndNoLogIsKeptMeanwhile(String harm, String cure) throws Exception {
        execute("DROP ROLE IF EXISTS outbox_log");
        execute("CREATE ROLE outbox_log LOGIN REPLICATION");
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event WITH (publish = 'insert')");
        follow(beans, "outbox.cdc.user", "outbox_log");
        await().atMost(PATIENCE).until(beans::isLive);
        execute(harm);
        awaitMessage("un: " + cure);
        await().atMost(PATIENCE).until(() -> isNull("SELECT slot_name FROM pg_replication_slots"));
        write(1);
        execute(cure);
        await().atMost(PATIENCE).until(() -> gaps() >= 2 && beans.isLive());
        write(1);
        await().atMost(PATIENCE).until(() -> beans.aggregates().contains("1"));
    }

    /** Also if that one has not noticed yet what is wrong with the publication. */
    @Test
    void theSlotThatAnotherNodeFollowsIsLeftToIt() throws Exception {
        follow(beans, "outbox.cdc.check-interval", "PT1M");
        await().atMost(PATIENCE).until(beans::isLive);
        String walSender = text("SELECT active_pid FROM pg_replication_slots");
        execute("ALTER PUBLICATION outbox SET (publish = 'delete')");
        Beans second = new Beans();
        follow(second);
        awaitPhase(second, LogState.Phase.BROKEN);
        assertThat(text("SELECT active_pid FROM pg_replication_slots")).isEqualTo(walSender);
    }

    /** The entry's object ids stay the same, but what was committed meanwhile is left out. */
    @Test
    void aPublicationThatWasAnotherForAWhileIsNoticed() throws Exception {
        followAndWait();
        execute("ALTER PUBLICATION outbox SET (publish = 'update')");
        write(1);
        execute("ALTER PUBLICATION outbox SET (publish = 'insert')");
        await().atMost(PATIENCE).until(() -> gaps() >= 2 && beans.isLive());
        write(1);
        await().atMost(PATIENCE).until(() -> beans.aggregates().contains("1"));
    }

    /** What it wrote before is left out, and nobody can see it yet when the gap is told first. */
    @Test
    void theGapIsToldAgainWhenAWriterFromBeforeItHasEnded() throws Exception {
        followAndWait();
        execute("ALTER PUBLICATION outbox SET (publish = 'update')");
        try (Connection mender = server.dataSource().getConnection();
                Connection writer = server.dataSource().getConnection()) {
            mender.setAutoCommit(false);
            writer.setAutoCommit(false);
            mender.createStatement().execute("ALTER PUBLICATION outbox SET (publish = 'insert')");
            insertOne(writer, "late");
            mender.commit();
            await().atMost(PATIENCE).until(() -> gaps() >= 2 && beans.isLive());
            int before = beans.states().size();
            execute("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE active");
            await().atMost(PATIENCE).until(() -> beans.states().size() > before + 3 && beans.isLive());
            assertThat(gaps()).isEqualTo(2);
            writer.commit();
        }
        await().atMost(PATIENCE).until(() -> gaps() == 3);
    }

    @Test
    void aTableThatIsMadeAnewIsFollowed() throws Exception {
        followAndWait();
        execute("ALTER TABLE outbox_event RENAME TO outbox_event_old");
        try {
            execute("CREATE TABLE outbox_event (LIKE outbox_event_old INCLUDING ALL)");
            await().atMost(PATIENCE).until(() -> gaps() >= 2 && beans.isLive());
            write(1);
            awaitAll();
        } finally {
            execute("DROP TABLE outbox_event");
            execute("ALTER TABLE outbox_event_old RENAME TO outbox_event");
        }
    }

    @Test
    void aPublicationThatWasAnotherWhileNobodyFollowedIsNoticed() throws Exception {
        Follower first = follow(beans);
        await().atMost(PATIENCE).until(beans::isLive);
        first.stop();
        await().atMost(PATIENCE).until(() -> isNull("SELECT max(active_pid) FROM pg_replication_slots"));
        execute("ALTER PUBLICATION outbox SET (publish = 'update')");
        write(1);
        execute("ALTER PUBLICATION outbox SET (publish = 'insert')");
        Beans second = new Beans();
        follow(second);
        await().atMost(PATIENCE).until(second::isLive);
        assertThat(second.states()).anyMatch(LogState::gap);
        write(1);
        await().atMost(PATIENCE).until(() -> second.aggregates().contains("1"));
    }

    /** Whoever may not make a slot is told how, and may do so while the bean waits. */
    @Test
    void aSlotThatIsMadeAnewByHandIsFollowedAndTheGapIsTold() throws Exception {
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event");
        execute("SELECT pg_create_logical_replication_slot('outbox', 'pgoutput')");
        follow(beans, "outbox.cdc.create", "false");
        await().atMost(PATIENCE).until(beans::isLive);
        assertThat(beans.states()).noneMatch(LogState::gap);
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            execute("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE active");
            execute("SELECT pg_drop_replication_slot('outbox')");
            return true;
        });
        awaitMessage("pg_create_logical_replication_slot");
        execute("SELECT pg_create_logical_replication_slot('outbox', 'pgoutput')");
        await().atMost(PATIENCE).until(beans::isLive);
        assertThat(beans.states()).anyMatch(LogState::gap);
        write(1);
        awaitAll();
    }

    @Test
    void aPublicationThatAnotherReplacesIsNoticed() throws Exception {
        followAndWait();
        execute("DROP PUBLICATION outbox");
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event");
        await().atMost(PATIENCE)
                .until(() -> beans.states().stream()
                                .filter(state -> state.walStatus().isEmpty())
                                .filter(state -> state.phase() == LogState.Phase.LIVE)
                                .count()
                        >= 2);
        assertThat(gaps()).isGreaterThanOrEqualTo(2);
        write(1);
        awaitAll();
    }

    @Test
    void whatIsMissingIsSaidWithTheSqlToRun() throws Exception {
        follow(beans, "outbox.cdc.create", "false");
        awaitPhase(beans, LogState.Phase.BROKEN);
        assertThat(beans.state().message())
                .contains("'outbox.cdc.create'", "CREATE PUBLICATION outbox FOR TABLE public.outbox_event");
        execute("CREATE PUBLICATION outbox FOR TABLE public.outbox_event WITH (publish = 'insert')");
        awaitMessage("pg_create_logical_replication_slot");
        execute("SELECT pg_create_logical_replication_slot('outbox', 'pgoutput')");
        await().atMost(PATIENCE).until(beans::isLive);
        write(1);
        awaitAll();
    }

    @Test
    void aRoleThatMayNotIsTold() throws Exception {
        execute("DROP ROLE IF EXISTS modest");
        execute("CREATE ROLE modest LOGIN");
        execute("CREATE PUBLICATION outbox FOR TABLE public.outbox_event WITH (publish = 'insert')");
        follow(beans, "outbox.cdc.user", "modest");
        awaitMessage("role 'modest' lacks the privilege");
        assertThat(beans.state().message()).contains("pg_create_logical_replication_slot('outbox', 'pgoutput'");
        execute("ALTER ROLE modest REPLICATION");
        await().atMost(PATIENCE).until(beans::isLive);
    }

    @Test
    void whatIsKeptForTheSlotIsToldAlsoWhileTheServerRefusesTheStream() throws Exception {
        execute("DROP ROLE IF EXISTS outbox_log");
        execute("CREATE ROLE outbox_log LOGIN REPLICATION");
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event WITH (publish = 'insert')");
        follow(beans, "outbox.cdc.user", "outbox_log");
        await().atMost(PATIENCE).until(beans::isLive);
        execute("ALTER ROLE outbox_log NOREPLICATION");
        execute("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE active");
        awaitPhase(beans, LogState.Phase.BROKEN);
        execute("INSERT INTO other SELECT repeat('x', 1000) FROM generate_series(1, 5000)");
        await().atMost(PATIENCE).until(() -> beans.state().retainedBytes() > 5_000_000);
        assertThat(beans.state().phase()).isEqualTo(LogState.Phase.BROKEN);
        assertThat(beans.state().lagMillis()).isNegative();
    }

    @Test
    @Tag("smoke")
    void theAdvisedStatementsKeepTheOtherTablesAndOperationsOfASharedPublication() throws Exception {
        execute("CREATE TABLE IF NOT EXISTS customer (id integer PRIMARY KEY)");
        execute("CREATE PUBLICATION outbox FOR TABLE customer, outbox_event (id) WITH (publish = 'update, truncate')");
        follow(beans);

        for (String problem : List.of("excludes inserts", "excludes rows or columns")) {
            awaitMessage(problem);
            String advice = beans.state().message();
            execute(advice.substring(advice.indexOf("Run: ") + "Run: ".length(), advice.indexOf(" Its other")));
        }

        await().atMost(PATIENCE).until(beans::isLive);
        assertThat(isNull("SELECT 1 FROM pg_publication p JOIN pg_publication_tables t USING (pubname)"
                        + " WHERE t.tablename = 'customer' AND p.pubupdate AND p.pubtruncate AND NOT p.pubdelete"))
                .isFalse();
    }

    @Test
    void aPublicationThatLeavesThingsOutIsRefused() throws Exception {
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event WITH (publish = 'update')");
        follow(beans);
        awaitPhase(beans, LogState.Phase.BROKEN);
        assertThat(beans.state().message()).contains("excludes inserts", "SET (publish = 'insert, update')");
        execute("ALTER PUBLICATION outbox SET (publish = 'insert')");
        execute("ALTER PUBLICATION outbox SET TABLE outbox_event WHERE (shard = 1)");
        awaitMessage("excludes rows or columns of");
        execute("ALTER PUBLICATION outbox SET TABLE outbox_event");
        await().atMost(PATIENCE).until(beans::isLive);
        write(1);
        awaitAll();
    }

    /** The log gives them again and again as of the time when they were written; only a new slot gets past that. */
    @Test
    void rowsThatWereWrittenWithoutTheirColumnsDoNotStopTheLogForEver() throws Exception {
        followAndWait();
        execute("ALTER PUBLICATION outbox SET TABLE outbox_event (id, channel, shard)");
        write(1);
        execute("ALTER PUBLICATION outbox SET TABLE outbox_event");
        await().atMost(PATIENCE).until(() -> gaps() >= 2 && beans.isLive());
        write(1);
        await().atMost(PATIENCE).until(() -> beans.aggregates().contains("1"));
    }

    @Test
    void otherTablesOfThePublicationArePassedOver() throws Exception {
        execute("CREATE PUBLICATION outbox FOR ALL TABLES");
        followAndWait();
        execute("INSERT INTO other VALUES ('x')");
        write(1);
        awaitAll();
    }

    @Test
    void aTransactionThatKeepsASlotFromBeingMadeIsNamed() throws Exception {
        try (Connection writer = server.dataSource().getConnection()) {
            writer.setAutoCommit(false);
            insertOne(writer, "late");
            follow(beans);
            awaitPhase(beans, LogState.Phase.BROKEN);
            assertThat(beans.state().message()).contains("pg_prepared_xacts");
            writer.rollback();
        }
        await().atMost(PATIENCE).until(beans::isLive);
    }

    /** The server makes it all the same, and it looks like one that was there before. */
    @Test
    void theGapIsToldAlsoIfMakingTheSlotTakesLongerThanTheAnswerMay() throws Exception {
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event WITH (publish = 'insert')");
        try (Connection writer = server.dataSource().getConnection()) {
            writer.setAutoCommit(false);
            insertOne(writer, "late");
            follow(beans, "outbox.cdc.url", server.jdbcUrl() + "?socketTimeout=2");
            awaitPhase(beans, LogState.Phase.STANDBY);
            writer.rollback();
        }
        await().atMost(PATIENCE).until(beans::isLive);
        assertThat(gaps()).isEqualTo(1);
    }

    @Test
    void aSlotOfAnotherPluginIsLeftAlone() throws Exception {
        execute("SELECT pg_create_logical_replication_slot('outbox', 'test_decoding')");
        execute("CREATE PUBLICATION outbox FOR TABLE outbox_event WITH (publish = 'update')");
        follow(beans);
        awaitPhase(beans, LogState.Phase.BROKEN);
        execute("ALTER PUBLICATION outbox SET (publish = 'insert')");
        awaitMessage("another plugin");
        assertThat(beans.state().message()).contains("outbox.cdc.slot");
        assertThat(text("SELECT plugin FROM pg_replication_slots")).isEqualTo("test_decoding");
    }

    /** It would have commits wait for a bean that may itself want to commit. */
    @Test
    void aServerThatWouldTakeTheAdapterForAStandbyIsRefused() throws Exception {
        configure("synchronous_standby_names", "FIRST 1 (*)");
        try {
            await().atMost(PATIENCE)
                    .until(() -> text("SHOW synchronous_standby_names").contains("*"));
            follow(beans);
            awaitPhase(beans, LogState.Phase.BROKEN);
            assertThat(beans.state().message()).contains("Name the standbys");
        } finally {
            configure("synchronous_standby_names", "");
        }
        await().atMost(PATIENCE).until(beans::isLive);
    }

    /** Once the adapter has gone, no commit returns before the setting is mended: here nobody else is a standby. */
    @Test
    void aServerThatBeginsToTakeTheAdapterForAStandbyIsLeft() throws Exception {
        followAndWait();
        configure("synchronous_standby_names", "*");
        try {
            awaitMessage("Name the standbys");
            assertThat(beans.state().phase()).isEqualTo(LogState.Phase.BROKEN);
            await().atMost(PATIENCE).until(() -> isNull("SELECT slot_name FROM pg_replication_slots"));
        } finally {
            configure("synchronous_standby_names", "");
        }
        await().atMost(PATIENCE).until(() -> gaps() >= 2 && beans.isLive());
        write(1);
        awaitAll();
    }

    @Test
    void aDatabaseOfAnotherEncodingIsRefused() throws Exception {
        execute("DROP DATABASE IF EXISTS latin");
        execute("CREATE DATABASE latin ENCODING 'LATIN1' LC_COLLATE 'C' LC_CTYPE 'C' TEMPLATE template0");
        follow(beans, "outbox.cdc.url", server.jdbcUrl().replaceFirst("/[^/]*$", "/latin"));
        awaitPhase(beans, LogState.Phase.BROKEN);
        assertThat(beans.state().message()).contains("LATIN1", "UTF8");
    }

    @Test
    void aMissingTableAndAnAbsentServerAreSaid() throws Exception {
        follow(beans, "outbox.table.prefix", "nobody_");
        awaitPhase(beans, LogState.Phase.BROKEN);
        assertThat(beans.state().message()).contains("nobody_event", "outbox.table.prefix");
        Beans others = new Beans();
        follow(others, "outbox.cdc.url", "jdbc:postgresql://127.0.0.1:1/postgres");
        awaitPhase(others, LogState.Phase.BROKEN);
        assertThat(others.state().message()).contains("Database error", "127.0.0.1:1");
    }

    @Test
    void aSlotForFailOverIsMadeWhereThereAreSuch() throws Exception {
        followAndWait();
        int major = Integer.parseInt(text("SHOW server_version_num")) / 10_000;
        String slots = text("SELECT string_agg(to_jsonb(s)::text, ',') FROM pg_replication_slots s");
        assertThat(slots.contains("\"failover\": true")).isEqualTo(major >= 17);
    }

    private long gaps() {
        return beans.states().stream().filter(LogState::gap).count();
    }
}
