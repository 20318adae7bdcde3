package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From a dry run to the change: the printed command is pasted into a shell. Two channels have one pending event each. */
@Tag("full")
class PreviewTest {

    private static final String DISCARD = "discard --include-unpublished ";
    private static final String UNFILTERED = "no filter limits this";

    @TempDir
    Path directory;

    @BeforeEach
    void fireEvents() throws SQLException {
        run("schema migrate");
        try (Connection connection = connect()) {
            Sql.verbatim(connection).execute("""
                    INSERT INTO outbox_channel (channel, shards) VALUES ('orders', 1), ('mails', 1);
                    INSERT INTO outbox_shard (channel, shard) SELECT channel, 0 FROM outbox_channel;
                    INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type, schema_version, sequence, content_type, occurred_at)
                    SELECT channel, 0, RANDOM_UUID(), 'order', '-1', 'placed', 1, 1, 'text/plain', DATEADD(HOUR, -1, NOW()) FROM outbox_channel
                    """);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPS-17", "Zoë's \"bug\" costs $5; see `log` * \\n!", "it's\\\ntwo\tlines\u200e"})
    void thePrintedCommandHasTheFiltersAndTheReason(String reason) throws Exception {
        Answer preview = run(DISCARD + "--Dry-Run --channel=orders --until=now --yes --reason", reason);

        assertThat(preview.err()).doesNotContain(UNFILTERED);
        assertThat(preview.out().strip()).containsPattern(" --until \\S+Z --yes$");
        assertThat(paste(preview.out()).out()).contains("Done: 1 of 1");
        assertThat(strings("SELECT channel FROM outbox_event")).containsExactly("mails");
        assertThat(strings("SELECT reason FROM outbox_audit")).containsExactly(reason);
    }

    @Test
    void otherCommandsPrintTheirsToStandardError() throws Exception {
        Answer preview = run("erase --include-unpublished --reason r --dry-run -- orders order -1");

        assertThat(paste(preview.err()).exitCode()).isZero();
        assertThat(strings("SELECT channel FROM outbox_event")).containsExactly("mails");
    }

    @Test
    void aWrapperMayRepeatAnOptionButNotChangeIt() throws SQLException {
        String command = DISCARD + "--channel orders --until now --reason r --yes";

        assertThat(run(command + " --channel mails").exitCode()).isEqualTo(2);
        assertThat(run(command + " --dry-run --dry-run=false").exitCode()).isEqualTo(2);
        assertThat(run(command + " --dry-run --dry-run").exitCode()).isZero();
        assertThat(strings("SELECT channel FROM outbox_event")).hasSize(2);

        assertThat(run(command, "--url", url(), "--url=" + url()).exitCode()).isZero();
        assertThat(strings("SELECT channel FROM outbox_event")).containsExactly("mails");
    }

    @Test
    void relativeTimesAreFixed() {
        assertThat(run(DISCARD + "--channel orders --reason r --dry-run --from", "2h ago")
                        .out())
                .containsPattern("--from \\S+Z --until \\S+Z --yes");
    }

    @Test
    void theUrlIsRepeatedUnlessItHasAPassword() throws Exception {
        String command = DISCARD + "--channel orders --reason r --dry-run";
        assertThat(run(command + " --url", url()).out()).contains(url());

        Path options = Files.writeString(directory.resolve("options"), "--url=" + url() + ";PASSWORD=tiger");
        Answer preview = run(command, "@" + options);

        assertThat(preview.out() + preview.err())
                .contains("--url URL", "replace URL")
                .doesNotContain("tiger");
        assertThat(paste(preview.out()).exitCode())
                .as("OUTBOX_URL may be another database")
                .isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"discard --include-unpublished", "discard", "republish", "replay --from 2020-01-01"})
    void aPreviewSaysThatOnlyTimesLimitIt(String command) {
        assertThat(run(command + " --until now --reason r --dry-run").err()).contains(UNFILTERED, "mails, orders");
    }

    @Test
    void aScriptEmptiesAllChannels() throws SQLException {
        assertThat(run(DISCARD + "--include-parked --until now --reason staging --yes")
                        .exitCode())
                .isZero();
        assertThat(strings("SELECT id FROM outbox_event")).isEmpty();
    }

    /** The options of {@code script}, which provides the terminal, differ on other systems. */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({
        "'', , true, 0",
        "'', '', true, 2",
        "'', yes, true, 0",
        "--channel orders, no, false, 1",
        "</dev/null, no, false, 0"
    })
    void aTerminalIsAskedIfThereIsNoFilter(String more, @Nullable String typed, boolean asks, int left)
            throws Exception {
        String command = "\"$JAVA\" -XX:TieredStopAtLevel=1 " + Outboxctl.class.getName() + " " + DISCARD
                + "--until now --reason r --yes " + more;
        ProcessBuilder terminal = new ProcessBuilder("script", "-qec", command + "; echo exit=$?", "/dev/null");
        terminal.environment().putAll(environment());
        terminal.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        terminal.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        terminal.environment().put("SHELL", "/bin/sh");
        terminal.environment().remove("CI");

        String screen = typed == null ? unattended(terminal) : output(terminal, typed + "\n");

        assertThat(screen.contains("Type yes")).as(screen).isEqualTo(asks);
        assertThat(screen.contains("every channel, 2 in all")).as(screen).isEqualTo(asks);
        assertThat(screen).contains(left == 2 ? "exit=1" : "exit=0");
        assertThat(strings("SELECT id FROM outbox_event")).hasSize(left);
    }

    /** Keeps the input open, and types nothing. */
    private static String unattended(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true).start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES))
                    .as("the command ends by itself")
                    .isTrue();
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        } finally {
            process.destroy();
        }
    }

    /** Lets a shell split the output's last line, and runs that. */
    private Answer paste(String output) throws IOException, InterruptedException {
        String line =
                output.lines().reduce((first, second) -> second).orElse("").strip();
        assertThat(line).startsWith("outboxctl ");
        String words = output(new ProcessBuilder("bash"), "outboxctl() { printf '%s\\0' \"$@\"; }\n" + line);
        return InProcess.run(
                environment(), words.substring(0, words.length() - 1).split("\0", -1));
    }

    private static String output(ProcessBuilder command, String input) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true).start();
        try (OutputStream keyboard = process.getOutputStream()) {
            keyboard.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private Answer run(String words, String... more) {
        return InProcess.run(
                environment(),
                Stream.concat(Stream.of(words.split(" ", -1)), Stream.of(more)).toArray(String[]::new));
    }

    private List<String> strings(String query) throws SQLException {
        try (Connection connection = connect()) {
            return Sql.verbatim(connection).strings(query);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), "sa", "tiger");
    }

    private Map<String, String> environment() {
        return Map.of("OUTBOX_URL", url(), "OUTBOX_USER", "sa", "OUTBOX_PASSWORD", "tiger");
    }

    private String url() {
        return "jdbc:h2:" + directory.resolve("shop") + ";MAX_COMPACT_TIME=0";
    }
}
