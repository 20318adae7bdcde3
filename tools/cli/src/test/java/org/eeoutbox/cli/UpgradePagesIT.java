package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.cli.ShopDatabase.APPLICATION;
import static org.eeoutbox.cli.ShopDatabase.OPERATOR;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Markdown.Sample;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands and the SQL of docs/upgrading.md on older tables and roles. Their owner is no superuser, and no member of the
 * relay's role, to which a superuser has handed the history over.
 */
class UpgradePagesIT {

    private static final String DBA = "dba";
    private static final Markdown PAGE = Markdown.page("docs/upgrading.md");
    private static final String STEPS = "Steps";
    private static final String SCHEMA = "Schema";
    private static final String ROLLBACK = "Rollback";
    private static final String BEFORE_VERSION_4 = "Before version 4 on PostgreSQL";
    private static final Path RECORDED = Path.of("../../compatibility/data");
    private static final String VERSION_11 = "Version 11 on PostgreSQL";
    private static final Path DDL = Path.of("../../outbox-jpa/src/main/resources/META-INF/outbox/ddl/postgresql");

    private static ShopDatabase database;

    private final ShopNode shop = new ShopNode(database.source(APPLICATION));

    @BeforeAll
    static void start() throws IOException, SQLException {
        database = new ShopDatabase();
        database.install("schema", "print");
        database.sql("CREATE USER dba");
    }

    @AfterAll
    static void stop() {
        database.close();
    }

    @BeforeEach
    void installRelease4() throws IOException, SQLException {
        install("release-4", 5);
    }

    /** A version's script never changes once it is released, but roles.sql does. */
    private static void install(String release, int version) throws IOException, SQLException {
        createTables(version);
        database.sql(DBA, Files.readString(RECORDED.resolve(release).resolve("postgresql-roles.sql")));
        handTheHistoryOver();
    }

    private static void createTables(int version) throws IOException, SQLException {
        database.sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public AUTHORIZATION dba;"
                + " GRANT USAGE ON SCHEMA public TO PUBLIC; REVOKE outbox_relay, outbox_operator, shop FROM dba");
        for (int script = 1; script <= version; script++) {
            database.sql(DBA, Files.readString(DDL.resolve("v" + script + ".sql")));
        }
    }

    private static void handTheHistoryOver() throws SQLException {
        database.sql(
                "GRANT CREATE ON SCHEMA public TO outbox_relay; ALTER TABLE outbox_published OWNER TO outbox_relay");
    }

    /** Each test compares its section's commands with those that it runs. */
    @Test
    void everySectionWithCodeHasATest() {
        assertThat(PAGE.blocks().stream().map(Sample::heading).distinct())
                .containsExactly(STEPS, SCHEMA, ROLLBACK, VERSION_11, BEFORE_VERSION_4);
    }

    @ParameterizedTest
    @CsvSource({
        "release-4, 5",
        "release-5, 6",
        "release-6, 7",
        "release-8, 8",
        "release-10, 9",
        "release-11, 10",
        "release-12, 10",
        "release-13, 10"
    })
    void theStepsUpgradeTheTablesAndTheRoles(String release, int version) throws IOException, SQLException {
        install(release, version);
        UUID pending = database.storeAnEvent();
        List<String> commands = commands(SCHEMA, 4);
        assertThat(outboxctl(DBA, commands.get(0)).exitCode()).isEqualTo(1);

        migrateAsMember(commands.get(1));
        database.sql(DBA, run(DBA, commands.get(3)));

        assertTheUpgradeIsComplete(pending);
    }

    @Test
    void version11NamesThePagesGrant() throws IOException, SQLException {
        install("release-13", 10);

        Answer refused = outboxctl(DBA, commands(SCHEMA, 4).get(1));

        assertThat(refused.toString()).contains(commands(VERSION_11, 1).get(0).replace(";", ""));
        assertThat(database.sql("SELECT max(version) FROM outbox_schema")).containsExactly("10");
    }

    @Test
    void printedSqlReplacesTheMigration() throws IOException, SQLException {
        install("release-10", 9);
        UUID pending = database.storeAnEvent();
        List<String> commands = commands(SCHEMA, 4);

        database.sql(commands(VERSION_11, 1).get(0));
        database.sql(DBA, run(DBA, commands.get(2)));
        database.sql(DBA, run(DBA, commands.get(3)));

        assertTheUpgradeIsComplete(pending);
    }

    @Test
    void theApplicationMayUseNewTablesOnlyOnceTheRolesHaveRunAgain() throws SQLException {
        migrateAsMember(commands(SCHEMA, 4).get(1));
        assertThatThrownBy(this::offerAConsumer).hasMessageContaining("permission denied");

        database.sql(DBA, roles());

        offerAConsumer();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anOwnerOutsideTheRelaysRoleGetsThePagesGrant(int version) throws IOException, SQLException {
        createTables(version);
        handTheHistoryOver();
        UUID pending = database.storeAnEvent();
        String grant = commands(BEFORE_VERSION_4, 4).get(0);
        String migrate = commands(SCHEMA, 4).get(1);

        Answer refused = outboxctl(DBA, migrate);
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.toString()).contains(grant.replace(";", ""));
        assertThat(database.sql("SELECT max(version) FROM outbox_schema")).containsExactly("" + version);

        database.sql(grant);
        run(DBA, migrate);
        database.sql(DBA, roles());

        assertTheUpgradeIsComplete(pending);
    }

    @Test
    void printedSqlFromVersion2NeedsTheRoleOfThePartitionsOwner() throws IOException, SQLException {
        createTables(2);
        handTheHistoryOver();
        database.sql(
                APPLICATION,
                "CREATE TABLE outbox_published_p2020010100 PARTITION OF outbox_published"
                        + " FOR VALUES FROM ('2020-01-01 00:00+00') TO ('2020-01-01 01:00+00')");
        UUID pending = database.storeAnEvent();
        List<String> commands = commands(BEFORE_VERSION_4, 4);
        database.sql(commands.get(0));
        database.sql(DBA, run(DBA, commands.get(2)));
        String fromVersion3 = run(DBA, commands.get(3));
        assertThatThrownBy(() -> database.sql(DBA, fromVersion3)).hasMessageContaining("must be owner");

        database.sql(commands.get(1));
        database.sql(DBA, fromVersion3);
        database.sql(DBA, roles());

        run(DBA, commands(SCHEMA, 4).get(0));
        shop.drain();
        assertThat(shop.published()).containsExactly(pending);
    }

    @Test
    void theCommandAfterARestoreMovesTheSequencesAhead() throws SQLException {
        migrate();
        shop.fire("1", "{}");

        run(OPERATOR, commands(ROLLBACK, 1).get(0));

        UUID next = shop.fire("1", "{}");
        assertThat(database.sql("SELECT id FROM outbox_event WHERE sequence > 1000000"))
                .containsExactly(next.toString());
    }

    private static void migrate() throws SQLException {
        migrateAsMember("outboxctl schema migrate");
        database.sql(DBA, roles());
    }

    /** Only the migration needs the membership, and not the SQL of the roles. */
    private static void migrateAsMember(String command) throws SQLException {
        database.sql(commands(VERSION_11, 1).get(0));
        run(DBA, command);
        database.sql("REVOKE outbox_relay FROM dba");
    }

    private void assertTheUpgradeIsComplete(UUID pending) throws SQLException {
        run(DBA, commands(SCHEMA, 4).get(0));
        UUID later = shop.fire("2", "{}");
        shop.drain();

        assertThat(shop.published()).containsExactlyInAnyOrder(pending, later);
        run(OPERATOR, commands(STEPS, 1).get(0));
    }

    private void offerAConsumer() throws SQLException {
        database.sql(
                APPLICATION,
                "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES ('orders', 'billing', TRUE, now())");
    }

    @Test
    void theRolesRunAgainIfTheDefaultPartitionWasHandedOverToo() throws SQLException {
        database.sql("ALTER TABLE outbox_published_default OWNER TO outbox_relay");
        migrateAsMember("outboxctl schema migrate");

        database.sql(DBA, roles());

        offerAConsumer();
    }

    /** To a user who may read the table, PostgreSQL refuses a GRANT with a mere warning. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingPrivilegeOnTheHistoryNamesTheGrantThatHelps(boolean ownerMayRead) throws SQLException {
        migrateAsMember("outboxctl schema migrate");
        database.sql("REVOKE DELETE ON outbox_published FROM outbox_eraser");
        if (ownerMayRead) {
            database.sql("GRANT outbox_operator TO dba");
        }
        String grant = "GRANT outbox_relay TO dba";

        assertThatThrownBy(() -> database.sql(DBA, roles()))
                .hasMessageContainingAll("outbox_eraser lacks DELETE on outbox_published", grant);

        database.sql(grant);
        database.sql(DBA, roles());
        database.sql(OPERATOR, "DELETE FROM outbox_published");
    }

    @Test
    void theRolesRunAgainWithAnotherSchemaAndPrefix() throws SQLException {
        String[] names = {"--schema=Sales", "--prefix=Shop_"};
        database.sql("CREATE SCHEMA \"Sales\" AUTHORIZATION dba; ALTER USER dba CREATEROLE");
        assertThat(database.outboxctl(DBA, "schema", "migrate", names[0], names[1])
                        .exitCode())
                .isZero();
        database.sql(DBA, roles(names));
        database.sql("ALTER USER dba NOCREATEROLE; ALTER TABLE \"Sales\".\"Shop_published\" OWNER TO \"Shop_relay\"");

        database.sql(DBA, roles(names));

        database.sql("REVOKE SELECT ON \"Sales\".\"Shop_published\" FROM \"Shop_operator\"");
        assertThatThrownBy(() -> database.sql(DBA, roles(names))).hasMessageContaining("GRANT \"Shop_relay\" TO dba");
    }

    private static String roles(String... names) {
        return database.asOwner(Stream.concat(Stream.of("schema", "print", "--roles"), Stream.of(names))
                .toArray(String[]::new));
    }

    /** Returns the lines of a section's code blocks, without comments. A further line fails the test until that runs it. */
    private static List<String> commands(String heading, int expected) {
        List<String> commands = PAGE.section(heading).blocks().stream()
                .flatMap(block -> block.text().lines())
                .map(line -> line.replaceFirst("#.*", "").strip())
                .toList();
        assertThat(commands).as("the commands below '%s'", heading).hasSize(expected);
        return commands;
    }

    private static Answer outboxctl(String user, String command) {
        assertThat(command).startsWith("outboxctl ");
        return database.outboxctl(user, RunbookPage.words(command).skip(1).toArray(String[]::new));
    }

    /** Runs a command that must succeed, and returns its output. */
    private static String run(String user, String command) {
        Answer answer = outboxctl(user, command);
        assertThat(answer.exitCode()).as("%s: %s", command, answer).isZero();
        return answer.out();
    }
}
