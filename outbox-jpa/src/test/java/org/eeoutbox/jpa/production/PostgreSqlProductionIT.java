package org.eeoutbox.jpa.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.DatabaseServer;
import org.eeoutbox.jpa.PostgreSqlServer;
import org.eeoutbox.jpa.jdbc.LocalTransaction;
import org.eeoutbox.jpa.retention.Retention;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.PublishedArchive;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgreSqlProductionIT extends ProductionContract {

    @AutoClose
    private static final PostgreSqlServer SERVER = PostgreSqlServer.start("autovacuum=off");

    @Override
    DatabaseServer server() {
        return SERVER;
    }

    @Override
    List<String> waiting() {
        return strings(SERVER.superuser(), "SELECT pid FROM pg_locks WHERE NOT granted");
    }

    @Override
    void slowDownVersion(int version) {
        execute(
                SERVER.superuser(),
                "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(4); RETURN NEW; END'",
                "CREATE TRIGGER slow BEFORE INSERT ON outbox_schema FOR EACH ROW WHEN (NEW.version = " + version
                        + ") EXECUTE FUNCTION slow()");
    }

    @Override
    String settings() {
        return "SELECT name || '=' || setting FROM pg_settings WHERE name NOT LIKE 'plpgsql.%' ORDER BY name";
    }

    /** Earlier releases leave a partition to the user who has created it. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void theSchemasOwnerMigratesWhileTheRelaysUserOwnsPartitions(int version) throws SQLException {
        SERVER.install(version);
        DataSource relay = SERVER.as("outbox_relay");
        partition(relay, "ahead", "now() + interval '100 days'");

        assertThat(migrate(SERVER.owner(), failed -> true)).isEmpty();
        assertThat(installed()).isEqualTo(latest());

        retention(relay).run();
        retention(relay).run();
        assertThat(indexes("ahead", "brin")).singleElement().asString().contains("uuid_bloom_ops");
    }

    @Test
    void anOwnerWhoLacksTheRelaysRoleIsToldTheGrant() throws SQLException {
        SERVER.install(3);
        DataSource relay = SERVER.as("outbox_relay");
        execute(SERVER.owner(), "REVOKE outbox_relay FROM dba");

        assertThatThrownBy(() -> migrate(relay, failed -> true)).hasMessageEndingWith("Run the migration as dba");
        assertThatThrownBy(() -> migrate(SERVER.owner(), failed -> true))
                .hasMessageContaining("does not own outbox_published.")
                .hasMessageEndingWith("GRANT outbox_relay TO dba");
        assertThat(installed()).isEqualTo(3);

        execute(SERVER.owner(), "GRANT outbox_relay TO dba");
        migrate(SERVER.owner(), failed -> true);
        assertThat(installed()).isEqualTo(latest());
    }

    /** A poll is no transaction, and waits for its tables before any setting in it could apply. */
    @Test
    void aPollBehindALockedTableLeavesNoServerProcessBehind() throws SQLException {
        SERVER.install();
        OutboxStore store = open(SERVER.as(SHORT, "outbox_relay"));

        try (Connection blocker = holding("LOCK TABLE outbox_event")) {
            assertThatThrownBy(() -> store.pending(CHANNELS)).isInstanceOf(OutboxStoreException.class);

            await().atMost(DEADLINE).until(() -> waiting().isEmpty());
            blocker.rollback();
        }
    }

    @Test
    void theStatementOfAKilledNodeStopsWaiting() throws Exception {
        SERVER.install();
        Schema schema = schema(SERVER.as("outbox_relay"));

        try (Connection blocker = holding("SELECT 1 FROM outbox_schema FOR UPDATE");
                Connection killed = SERVER.as(Duration.ZERO, "outbox_relay").getConnection()) {
            new LocalTransaction(schema.context().on(killed)).beginReadCommitted(Duration.ofHours(1));
            Future<?> statement =
                    async(() -> schema.context().on(killed).exists("SELECT 1 FROM outbox_schema FOR UPDATE"));
            await().atMost(DEADLINE).until(() -> !waiting().isEmpty());

            killed.abort(Runnable::run);

            await().atMost(DEADLINE).until(() -> statement.isDone() && waiting().isEmpty());
            blocker.rollback();
        }
    }

    @Test
    void anIndexBuildOutlastsTheReadTimeout() {
        DataSource relay = closedPartitionWhoseBuildRuns("PERFORM pg_sleep(4)");

        retention(relay).run();

        assertThat(indexes("closed", "btree")).hasSize(2);
    }

    @Test
    void aFailedIndexBuildIsReportedAsThat() {
        DataSource relay = closedPartitionWhoseBuildRuns("RAISE disk_full");

        assertThatThrownBy(retention(relay)::run)
                .hasMessageStartingWith("The outbox could not index the history (SQLState 53100)");
    }

    /** A row policy stands in for the millions of rows that are sorted before the first one arrives. */
    @Test
    void theQueryForAnArchiveOutlastsTheReadTimeout() {
        SERVER.install();
        DataSource relay = SERVER.as(SHORT, "outbox_relay");
        publishedAgo("2 days");
        execute(
                SERVER.superuser(),
                "ALTER TABLE outbox_published_default ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY slow ON outbox_published_default USING (CASE WHEN current_query() LIKE"
                        + " '%ORDER BY published_at, position' THEN CAST(pg_sleep(4) AS text) = '' ELSE TRUE END)");
        List<PublishedArchive.Published> archived = new ArrayList<>();

        retention(relay, archived::addAll).run();

        assertThat(archived).hasSize(1);
        assertThat(strings(SERVER.superuser(), "SELECT id FROM outbox_published"))
                .isEmpty();
    }

    private static void publishedAgo(String interval) {
        execute(
                SERVER.superuser(),
                "INSERT INTO outbox_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                        + " schema_version, content_type, occurred_at, published_at) VALUES ('orders', 0, 1,"
                        + " gen_random_uuid(), 'order', 'a', 'placed', 1, 'text/plain', now(), now() - interval '"
                        + interval + "')");
    }

    /** An event trigger stands in for the millions of rows. */
    private static DataSource closedPartitionWhoseBuildRuns(String action) {
        SERVER.install();
        DataSource relay = SERVER.as(SHORT, "outbox_relay");
        partition(relay, "closed", "now() - interval '3 hours'");
        publishedAgo("150 min");
        execute(
                SERVER.superuser(),
                "CREATE FUNCTION build() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN"
                        + " IF current_query() LIKE '%closed (id)' THEN " + action + "; END IF; END $$",
                "CREATE EVENT TRIGGER build ON ddl_command_end WHEN TAG IN ('CREATE INDEX') EXECUTE FUNCTION build()");
        return relay;
    }

    private static void partition(DataSource creator, String name, String from) {
        execute(
                creator,
                "CREATE TABLE " + name + " (LIKE outbox_published INCLUDING ALL)",
                "ALTER TABLE outbox_published ATTACH PARTITION " + name + " FOR VALUES FROM (" + from + ") TO (" + from
                        + " + interval '1 hour')");
    }

    private static List<String> indexes(String table, String method) {
        return strings(
                SERVER.superuser(),
                "SELECT indexdef FROM pg_indexes WHERE tablename = '" + table + "' AND indexdef LIKE '% " + method
                        + " %'");
    }

    private static Retention retention(DataSource relay, PublishedArchive... archives) {
        Duration day = Duration.ofDays(1);
        return new Retention(
                relay, schema(relay), new RetentionPeriods(day, day, day), List.of(archives), System::nanoTime);
    }
}
