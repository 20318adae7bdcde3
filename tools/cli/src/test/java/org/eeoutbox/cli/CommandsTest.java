package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The commands on H2. */
@Tag("smoke")
class CommandsTest {

    private static final String ID = "019aa000-0000-7000-8000-000000000001";

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private Sql sql;

    @BeforeEach
    void connect() throws SQLException {
        sql = Sql.verbatim(DriverManager.getConnection(url, "sa", "sécret"));
    }

    @AfterEach
    void disconnect() throws SQLException {
        sql.connection().close();
    }

    @Test
    void statusFollowsTheSchemaFromMissingToDamaged() throws SQLException {
        assertStatus(0, false);
        sql.execute(run("schema print --to-version 1").out());
        assertStatus(1, false);
        assertThat(run("schema migrate --output json").json().get("applied")).hasToString("[2,3,4,5,6,7,8,9,10,11]");
        assertThat(run("schema migrate --output json").json().get("applied")).hasToString("[]");
        assertStatus(11, true);
        sql.execute("INSERT INTO outbox_schema (version) VALUES (99)");
        assertStatus(99, true);
        sql.execute("DROP TABLE outbox_audit");
        assertStatus(99, false);
        assertThat(run("schema migrate").exitCode()).isEqualTo(1);
        assertThat(run("schema status").out()).contains("outbox_audit");
    }

    @Test
    void scheduledListsTheNextEventFirstAndDoctorAcceptsIt() throws SQLException {
        run("schema migrate");
        assertThat(run("scheduled").out()).contains("No scheduled events.");
        sql.execute("INSERT INTO outbox_channel (channel, shards) VALUES ('deadlines', 1)");
        sql.execute("INSERT INTO outbox_shard (channel, shard) VALUES ('deadlines', 0)");
        String healthy = run("doctor").out();
        sql.execute("INSERT INTO outbox_waiting (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                + " content_type, occurred_at, reason, available_at) SELECT 'deadlines', -1, RANDOM_UUID(), 'order', x,"
                + " 'payment.overdue', 1, 'application/json', NOW(), 'scheduled',"
                + " DATEADD(DAY, -x, TIMESTAMP WITH TIME ZONE '2999-01-03 00:00:00Z') FROM SYSTEM_RANGE(1, 2)");

        assertThat(run("scheduled").out())
                .containsSubsequence("order 2", "scheduled until 2999-01-01", "order 1", "scheduled until 2999-01-02");
        assertThat(run("scheduled --aggregate-id 1 --output json").json().getJsonArray("events"))
                .hasSize(1);
        assertThat(run("doctor").out()).isEqualTo(healthy);
    }

    @Test
    void printHonoursTheNames() throws SQLException {
        sql.execute("CREATE SCHEMA \"My-shop\"");
        sql.execute(run("schema print --schema My-shop --prefix Order- --output json")
                .json()
                .getString("sql"));
        assertThat(run("schema status --schema My-shop --prefix Order-").exitCode())
                .isZero();
        assertStatus(0, false);
    }

    @Test
    void statusCreatesNoDatabase() {
        assertThat(run("schema status --url jdbc:h2:mem:misspelt").exitCode()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "schema, subcommand",
        "schema print --database oracle, postgresql",
        "schema print --from-version 99, between 0 and",
        "schema print --from-version -1, between 0 and",
        "schema migrate --roles, no roles script for h2",
        "schema print --roles, no roles script for h2",
        "schema print --roles --to-version 1, omit",
        "schema migrate --prefix a;b, invalid --schema or --prefix",
        "find --driver pom.xml, not a readable jar",
        "find postgres://u:s3cret@db/shop, Unmatched",
        "show postgres://u:s3cret@db/shop, not an event ID",
        "find --uri=postgres://u:s3cret@db/shop, --uri",
        "--url postgres://u:s3cret@db/shop find, --url",
        "find --password=s3cret, --password",
        "schema print --password s3cret, --password"
    })
    void usageErrorsNameTheCauseAndNoPassword(String command, String cause) {
        Answer answer = run(command);
        assertThat(answer.exitCode()).isEqualTo(2);
        assertThat(answer.out()).isEmpty();
        assertThat(answer.err()).contains(cause).doesNotContain("s3cret");
    }

    @Test
    void anUnknownChannelIsReportedOnStandardErrorOnly() throws SQLException {
        quarantineAnEvent();
        Answer answer = run("find --channel order --output json");
        assertThat(answer.exitCode()).isZero();
        assertThat(answer.out().strip()).isEqualTo("{\"events\":[],\"next\":null}");
        assertThat(answer.err()).contains("'order'", "Known channels: billing, orders.");
        assertThat(run("discard --channel order --reason r --yes").err()).contains("Known channels");
        assertThat(run("find --channel orders").err()).isEmpty();
    }

    @Test
    void aTimeWithoutAZoneIsUtcAndReported() throws SQLException {
        quarantineAnEvent();
        Answer answer = run("find --from 2026-11-30T12:00:00 --until 2026-12-01");
        assertThat(answer.out()).contains(ID);
        assertThat(answer.err()).contains("--until is 2026-12-01T00:00:00Z (UTC)");
        assertThat(run("find --from 2026-11-30T12:00:01").out()).doesNotContain(ID);
        assertThat(run("find --from 2026-11-30T12:00:00Z").err()).isEmpty();
    }

    @Test
    void keywordsAndIdsIgnoreCase() throws SQLException {
        quarantineAnEvent();
        assertThat(run("SHOW 0x019AA000000070008000000000000001 --Output JSON")
                        .json()
                        .getString("id"))
                .isEqualTo(ID);
        assertThat(run("Schema Print --database Postgres").out()).contains("bytea");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aPasswordFileFromWindowsOverridesTheEnvironment(String charset, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "\uFEFFsécret\r\n", Charset.forName(charset));
        Answer answer = InProcess.run(
                Map.of("OUTBOX_PASSWORD", "wrong"),
                "schema",
                "migrate",
                "--url",
                url,
                "--user",
                "sa",
                "--password-file",
                file.toString());
        assertThat(answer.exitCode()).as(answer.err()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, sécret", "UTF-16LE, s3cret", "UTF-16BE, s3cret"})
    void aPasswordFileInAnUnmarkedEncodingIsRefused(String charset, String password, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("password"), password, Charset.forName(charset));
        Answer answer = InProcess.run(
                Map.of(), "schema", "migrate", "--url", url, "--user", "sa", "--password-file", file.toString());

        assertThat(answer.err())
                .contains("--password-file " + file, "byte order mark", "Save it as UTF-8")
                .doesNotContain(password);
        assertThat(answer.exitCode()).isEqualTo(2);
    }

    @Test
    void everyCommandTakesDashH() {
        assertHelp(Outboxctl.commandLine(Map.of()));
    }

    private void assertHelp(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        Answer help = run((name + " -h").substring("outboxctl ".length()));
        assertThat(help.exitCode()).isZero();
        assertThat(help.out()).contains("Usage: ", name);
        command.getSubcommands().values().forEach(this::assertHelp);
    }

    private void assertStatus(int version, boolean upToDate) {
        Answer status = run("schema status --output json");
        assertThat(status.exitCode()).isEqualTo(upToDate ? 0 : 1);
        assertThat(status.json().getInt("version")).isEqualTo(version);
        assertThat(status.json().getBoolean("upToDate")).isEqualTo(upToDate);
        assertThat(status.json().isNull("problem")).isEqualTo(upToDate);
    }

    private void quarantineAnEvent() throws SQLException {
        run("schema migrate");
        sql.execute("INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 8), ('billing', 8)");
        sql.execute("INSERT INTO outbox_quarantine (channel, shard, position, id, aggregatetype, aggregateid, type,"
                + " schema_version, content_type, occurred_at, quarantined_at, attempts, error_kind, error)"
                + " VALUES ('orders', 3, 1, '" + ID + "', 'order', '1', 'order.placed', 1, 'application/json',"
                + " '2026-11-30 10:00:00Z', '2026-11-30 12:00:00Z', 5, 'TooLarge', 'big')");
    }

    private Answer run(String command) {
        return InProcess.run(
                Map.of("OUTBOX_URL", url, "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "sécret"), command.split(" ", -1));
    }
}
