package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.cli.ShopDatabase.APPLICATION;
import static org.eeoutbox.cli.ShopDatabase.OPERATOR;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.UUID;
import java.util.stream.Stream;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.lab.Markdown;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades the tables and roles of releases 4 to 12. Their owner is no superuser, and no member of the relay's role, to which a
 * superuser has handed the history over.
 */
class UpgradePagesIT {

    private static final String DBA = "dba";
    private static final Path PAGES = Path.of("../../compatibility/upgrading");
    private static final Path DEFECTS = Path.of("../../compatibility/defects.md");
    private static final int NEWEST = 13;
    private static final Path RECORDED = Path.of("../../compatibility/data");
    private static final Path DDL = Path.of("../../outbox-jpa/src/main/resources/META-INF/outbox/ddl/postgresql");

    private static ShopDatabase database;

    private final Queue<String> blocks = new ArrayDeque<>();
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
        install("release-4", "v1", "v2", "v3", "v4", "v5", "roles");
    }

    private static void install(String release, String... scripts) throws IOException, SQLException {
        database.sql("DROP SCHEMA public CASCADE; CREATE SCHEMA public AUTHORIZATION dba;"
                + " GRANT USAGE ON SCHEMA public TO PUBLIC; REVOKE outbox_relay, outbox_operator FROM dba");
        // A version's script never changes once it is released, but roles.sql does.
        Path roles = RECORDED.resolve(release).resolve("postgresql-roles.sql");
        for (String script : scripts) {
            database.sql(DBA, Files.readString(script.equals("roles") ? roles : DDL.resolve(script + ".sql")));
        }
        database.sql(
                "GRANT CREATE ON SCHEMA public TO outbox_relay; ALTER TABLE outbox_published OWNER TO outbox_relay");
    }

    @ParameterizedTest
    @ValueSource(ints = {12, NEWEST})
    void everyBlockOfTheNewestPagesRuns(int release) throws IOException, SQLException {
        assertThat(PAGES.resolve("release-" + (NEWEST + 1) + ".md")).doesNotExist();
        install("release-" + (release - 1), "v1", "v2", "v3", "v4", "v5", "v6", "v7", "v8", "v9", "v10", "roles");
        open("release-" + release + ".md");
        UUID pending = shop.fire("1", "{}");
        shop.drain();

        assertThat(run(OPERATOR)).doesNotContain("some features need");
        assertThat(shop.published()).containsExactly(pending);
        assertThat(blocks).as("blocks that the test did not run").isEmpty();
    }

    @Test
    void everyBlockOfThePageOfRelease11Runs() throws IOException, SQLException {
        install("release-10", "v1", "v2", "v3", "v4", "v5", "v6", "v7", "v8", "v9", "roles");
        open("release-11.md");
        UUID before = shop.fire("1", "{}");
        shop.drain();
        Answer oldTables = database.outboxctl(OPERATOR, "doctor");
        assertThat(oldTables.exitCode()).as(oldTables.toString()).isZero();

        run(DBA);
        UUID after = shop.fire("1", "{}");
        shop.drain();
        Answer oldRoles = database.outboxctl(OPERATOR, "doctor");
        assertThat(oldRoles.exitCode()).as(oldRoles.toString()).isZero();
        database.sql(DBA, roles());

        assertThat(run(OPERATOR)).doesNotContain("some features need");
        assertThat(shop.published()).containsExactly(before, after);
        assertThat(blocks).as("blocks that the test did not run").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10})
    void everyBlockOfThePagesOfReleases9And10Runs(int release) throws IOException, SQLException {
        // Release 9 has the same scripts as release 8.
        install("release-8", "v1", "v2", "v3", "v4", "v5", "v6", "v7", "v8", "roles");
        open("release-" + release + ".md");
        UUID pending = shop.fire("1", "{}");

        if (release == 10) {
            shop.drain();
            assertThat(database.outboxctl(OPERATOR, "doctor").exitCode())
                    .as("on the old tables")
                    .isZero();
            run(DBA);
            Answer oldRoles = database.outboxctl(OPERATOR, "doctor");
            assertThat(oldRoles.exitCode()).as(oldRoles.toString()).isZero();
            assertThat(oldRoles.out()).contains("outbox_report");
            database.sql(DBA, roles());
        }
        shop.drain();
        assertThat(run(OPERATOR)).doesNotContain("outbox_report");

        assertThat(shop.published()).containsExactly(pending);
        assertThat(blocks).as("blocks that the test did not run").isEmpty();
    }

    @Test
    void everyBlockOfThePageOfRelease8Runs() throws IOException, SQLException {
        // Release 7 has the same scripts as release 6.
        install("release-6", "v1", "v2", "v3", "v4", "v5", "v6", "v7", "roles");
        open("release-8.md");
        Answer oldTables = database.outboxctl(OPERATOR, "doctor");
        assertThat(oldTables.exitCode()).as(oldTables.toString()).isZero();
        UUID pending = shop.fire("1", "{}");

        run(DBA);
        shop.drain();
        Answer oldRoles = database.outboxctl(OPERATOR, "doctor");
        assertThat(oldRoles.exitCode()).as(oldRoles.toString()).isZero();
        assertThat(oldRoles.out()).contains("outbox_call");
        database.sql(DBA, roles());
        database.sql(APPLICATION, "DELETE FROM outbox_node; DELETE FROM outbox_call");
        assertThat(run(OPERATOR)).doesNotContain("outbox_call", "some features need");

        assertThat(shop.published()).containsExactly(pending);
        assertThat(blocks).as("blocks that the test did not run").isEmpty();
    }

    @Test
    void everyBlockOfThePageOfRelease7Runs() throws IOException, SQLException {
        install("release-6", "v1", "v2", "v3", "v4", "v5", "v6", "v7", "roles");
        open("release-7.md");
        UUID pending = shop.fire("1", "{}");

        UUID whole = shop.fire("2", "{\"total\":5}");

        shop.drain();
        run(OPERATOR);

        assertThat(shop.published()).containsExactlyInAnyOrder(pending, whole);
        assertThat(database.sql(OPERATOR, blocks.remove()))
                .singleElement()
                .asString()
                .startsWith(pending.toString());
        UUID discarded = shop.schedule("3");
        database.outboxctl(OPERATOR, "discard", whole.toString(), "--reason", "refused", "--yes");
        database.asOwner("discard", discarded.toString(), "--reason", "done", "--yes");
        assertThat(database.sql(OPERATOR, blocks.remove()))
                .singleElement()
                .asString()
                .startsWith(discarded + " discard orders");
        assertThat(blocks).as("blocks that the test did not run").isEmpty();
    }

    @Test
    void everyBlockOfThePageOfRelease6Runs() throws IOException, SQLException {
        install("release-5", "v1", "v2", "v3", "v4", "v5", "v6", "roles");
        open("release-6.md");
        UUID pending = shop.fire("1", "{}");

        run(DBA);
        shop.drain();
        run(OPERATOR);

        assertThat(shop.published()).containsExactly(pending);
        assertThat(blocks).as("blocks that the test did not run").isEmpty();

        open(DEFECTS);
        blocks.removeIf(block -> !block.startsWith("SELECT"));
        assertThat(database.sql(OPERATOR, blocks.remove()))
                .isEqualTo(database.sql("SELECT channel, published_at FROM outbox_published"));
    }

    @Test
    void everyBlockOfThePageOfRelease5Runs() throws IOException, SQLException {
        open("release-5.md");

        upgrade();
        prepareTheRollback();
        checkForDamage();

        assertThat(blocks).as("blocks that the test did not run").isEmpty();
    }

    private void upgrade() throws SQLException {
        UUID before = shop.fire("1", "{}");

        assertThat(run(DBA)).isEqualToIgnoringNewLines(blocks.remove());
        assertThatThrownBy(this::offerAConsumer).hasMessageContaining("permission denied");
        database.sql(DBA, run(DBA));
        offerAConsumer();
        UUID after = shop.fire("1", "{}");
        shop.drain();
        run(OPERATOR);

        assertThat(shop.published()).containsExactly(before, after);
    }

    private void offerAConsumer() throws SQLException {
        database.sql(
                APPLICATION,
                "INSERT INTO outbox_consumer (channel, consumer, idempotent, seen_at) VALUES ('orders', 'billing', TRUE, now())");
    }

    private void prepareTheRollback() throws SQLException {
        shop.schedule("initech/1");
        shop.schedule("globex/1");
        String tenants = blocks.remove();
        assertThat(database.sql(OPERATOR, tenants)).containsExactlyInAnyOrder("initech", "globex");

        run(OPERATOR);

        assertThat(database.sql(OPERATOR, tenants)).containsExactly("globex");
    }

    private void checkForDamage() throws SQLException {
        UUID processed = shop.published().get(0);
        UUID lost = shop.published().get(1);
        database.sql("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('billing', '" + processed
                + "'), ('shipping', '" + lost + "')");

        assertThat(database.sql(OPERATOR, blocks.remove()))
                .singleElement()
                .asString()
                .startsWith(lost + " order 1 ");
        assertThat(database.sql(OPERATOR, blocks.remove()))
                .singleElement()
                .asString()
                .startsWith(processed.toString());
    }

    @Test
    void theRollbackFromRelease3TurnsScheduledEventsIntoDelayedOnes() throws IOException, SQLException {
        open("release-3.md");
        blocks.removeIf(block -> !block.startsWith("UPDATE"));
        UUID scheduled = shop.schedule("1");

        database.sql(OPERATOR, blocks.remove());

        assertThat(database.sql("SELECT shard, reason FROM outbox_waiting")).containsExactly("0 delayed");
        database.sql("UPDATE outbox_waiting SET available_at = now()");
        shop.relayUntil(() -> shop.published().contains(scheduled));
    }

    @Test
    void theRolesRunAgainIfTheDefaultPartitionWasHandedOverToo() throws SQLException {
        database.sql("ALTER TABLE outbox_published_default OWNER TO outbox_relay");
        assertThat(database.outboxctl(DBA, "schema", "migrate").exitCode()).isZero();

        database.sql(DBA, roles());

        offerAConsumer();
    }

    /** To a user who may read the table, PostgreSQL refuses a GRANT with a mere warning. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMissingPrivilegeOnTheHistoryNamesTheGrantThatHelps(boolean ownerMayRead) throws SQLException {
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

    private void open(String page) {
        open(PAGES.resolve(page));
    }

    private void open(Path page) {
        Markdown.read(page).code().forEach(block -> blocks.add(block.strip()));
    }

    /** Runs the page's next block, which must be one command that succeeds. */
    private String run(String user) {
        String command = blocks.remove();
        assertThat(command).startsWith("outboxctl ").hasLineCount(1);
        Answer answer =
                database.outboxctl(user, RunbookPage.words(command).skip(1).toArray(String[]::new));
        assertThat(answer.exitCode()).as("%s: %s", command, answer).isZero();
        return answer.out();
    }
}
