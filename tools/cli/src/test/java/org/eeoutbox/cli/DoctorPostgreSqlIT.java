package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.List;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.OutboxInspection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class DoctorPostgreSqlIT extends DoctorContract {

    private Postgres server;

    @BeforeAll
    void start() throws SQLException {
        server = Postgres.builder()
                .config("wal_level", "logical")
                .config("max_prepared_transactions", "1")
                .config("max_slot_wal_keep_size", "16MB")
                .start();
        install(server.jdbcUrl(), server.user(), server.password());
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @Test
    void advisesOnTheGrantsOfOptionalFeatures() throws SQLException {
        setUp().doctorNamesTheGrantsThatAMigrationAndTheConsoleNeed();
    }

    @Test
    void connectsFromAZoneThatPostgreSqlDoesNotKnow() {
        ProcessBuilder process = OutboxctlIT.process(server.jdbcUrl(), new String[] {"find", "--prefix", "shop_"});
        process.command().add(1, "-Duser.timezone=IST");
        process.environment().put("OUTBOX_PASSWORD", server.password());

        OutboxctlIT.Answer answer = OutboxctlIT.answer(process, "");

        assertThat(answer.exitCode()).as(answer.err()).isZero();
    }

    @Test
    void findsMissingPrivileges() throws SQLException {
        sql.execute(run("schema print --roles").out());
        sql.execute("CREATE USER olga IN ROLE outbox_operator; CREATE USER app IN ROLE outbox_application");
        assertThat(run("doctor --user app --role application").exitCode()).isZero();
        assertOperatorPrivileges();

        PGSimpleDataSource source = (PGSimpleDataSource) server.dataSource();
        source.setUser("olga");
        OutboxInspection inspection = new OperationsDatabase(
                        source, new Schema(source, Schema.Mode.VALIDATE, new TableNames(null, "shop_")))
                .inspectAs("olga");
        assertThat(inspection.consumers()).isEmpty();
        sql.execute("REVOKE SELECT ON outbox_inbox FROM outbox_operator");
        assertThatThrownBy(inspection::consumers).hasMessageContaining("roles.sql");
        assertThat(findings("privileges", "--user olga")).contains("SELECT on shop_inbox");
    }

    @Test
    void findsCountersThatNeverExpireWithoutReadingThem() throws SQLException {
        sql.execute("CREATE USER viewer; GRANT SELECT ON outbox_schema, outbox_inbox_sequence TO viewer");
        assertFindsCountersThatNeverExpire(
                "UPDATE pg_class SET reltuples = ROWS WHERE oid = to_regclass('shop_aggregate')", "--user viewer");
    }

    @Test
    void findsUnsafeSettings() throws SQLException {
        sql.execute(
                "CREATE USER hasty SUPERUSER; ALTER USER hasty SET synchronous_commit = off;"
                        + " ALTER USER hasty SET default_transaction_isolation = serializable; ALTER TABLE outbox_event SET UNLOGGED");
        assertThat(findings("isolation", "--user hasty")).contains("The relay rejects");
        assertThat(findings("durability", "--user hasty"))
                .contains("synchronous_commit is off", "from: user", "ALTER TABLE shop_event SET LOGGED");
        sql.execute("ALTER TABLE outbox_event SET LOGGED");
    }

    /** It is PostgreSQL's default, so it must not fail the scripts that run the doctor. */
    @Test
    void advisesAnIdleTransactionTimeoutAndStillSucceeds() throws SQLException {
        String finding = findings("timeouts");
        assertThat(finding).startsWith("advice").contains("idle_in_transaction_session_timeout");
        assertThat(run("doctor").exitCode()).isZero();

        apply(finding);
        try {
            assertThat(findings("timeouts")).isEmpty();
        } finally {
            sql.execute("ALTER DATABASE " + sql.connection().getCatalog() + " RESET ALL");
        }
    }

    @Test
    void findsATransactionInDoubt() throws SQLException {
        sql.execute("BEGIN; PREPARE TRANSACTION 'xa-1'");
        assertThat(findings("transactions", "--older-than 0s")).contains("'xa-1' is in doubt");
        sql.execute("ROLLBACK PREPARED 'xa-1'");
    }

    @Test
    void findsAbandonedLostAndMissingSlots() throws SQLException {
        sql.execute("SELECT pg_create_logical_replication_slot('old', 'pgoutput')");
        assertThat(findings("slots")).contains("'old' has no reader");
        for (int segment = 0; segment < 3; segment++) {
            script("SELECT pg_switch_wal();\nCHECKPOINT");
        }
        assertThat(findings("slots")).contains("'old' is lost");
        apply(findings("slots"));
        assertThat(findings("slots")).isEmpty();
        sql.update("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', -8)");
        assertThat(findings("slots")).contains("no replication slot");
    }

    @Test
    void printsTheIndexesForPartitionsFromBeforeTheUpgrade() throws SQLException {
        sql.execute("CREATE SCHEMA live");
        sql.execute(run("schema print --schema live --to-version 2").out());
        sql.execute(
                "CREATE TABLE live.earlier PARTITION OF live.shop_published FOR VALUES FROM ('2020-01-01') TO ('2020-01-02')");
        run("schema migrate --schema live");
        sql.execute("CREATE TABLE live.later (LIKE live.shop_published INCLUDING ALL); ALTER TABLE live.shop_published"
                + " ATTACH PARTITION live.later FOR VALUES FROM ('2020-01-02') TO ('9999-01-01')");
        sql.execute("INSERT INTO live.shop_published (channel, shard, position, id, aggregatetype, aggregateid, type,"
                + " schema_version, content_type, occurred_at, published_at) SELECT 'orders', 0, 1, gen_random_uuid(), 'order',"
                + " '1', 'placed', 1, 'text/plain', now(), at FROM (VALUES (now()), ('2020-01-01 12:00')) times (at)");

        List<String> fixes = findings("indexes", "--schema live")
                .lines()
                .filter(line -> line.startsWith("CREATE"))
                .toList();

        assertThat(fixes).hasSize(2).allMatch(fix -> fix.contains("CONCURRENTLY ON live.earlier"));
        script(String.join("\n", fixes));
        assertThat(findings("indexes", "--schema live")).isEmpty();
    }
}
