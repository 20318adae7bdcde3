package org.eeoutbox.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** bin/bench refuses what cannot end well before it builds and measures. */
class CommandLineTest {

    @Test
    void namesAllTablesAndContendersThatThereAre() throws Exception {
        assertThat(refusal("--tables", "drain,nothing"))
                .contains(Arrays.stream(Kind.values()).map(Kind::name).collect(Collectors.joining(",", " of ", ";")));
        assertThat(refusal("--only", "nobody")).contains(" of " + String.join(",", Lab.NAMES) + ";");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "two"})
    void refusesWhatIsNoNumberOfRounds(String rounds) throws Exception {
        assertThat(refusal("--rounds", rounds)).contains("--rounds", "from 1", "'" + rounds + "'");
    }

    @Test
    void refusesAFileThatCannotBeWritten(@TempDir Path directory) throws Exception {
        Path file = Files.createFile(directory.resolve("file"));
        for (Path wrong : List.of(directory, directory.resolve("missing/a.json"), file.resolve("a.json"))) {
            assertThat(refusal("--json", wrong.toString())).contains("--json", "'" + wrong + "'");
        }
        assertThat(refusal("--json", "--quick")).contains("'--quick'");
    }

    /** The last option is one that there is not, so that nothing begins. */
    @Test
    void takesAFileThatCanBeWritten(@TempDir Path directory) throws Exception {
        Path there = Files.createFile(directory.resolve("there.json"));
        for (Path right : List.of(there, directory.resolve("new.json"))) {
            assertThat(refusal("--json", right.toString(), "--none")).contains("unknown option '--none'");
        }
    }

    @Test
    void rejectsAnUnknownOrMisplacedBroker() throws Exception {
        assertThat(refusal("brokers", "--broker", "kafka")).contains("jms or rabbitmq", "'kafka'");
        assertThat(refusal("scale", "--broker", "jms")).contains("an option of brokers");
    }

    @Test
    void rejectsOptionsThatConsumersDoesNotHave() throws Exception {
        assertThat(refusal("consumers", "--tables", "drain")).contains("local,kafka,heap", "'drain'");
        assertThat(refusal("consumers", "--millis", "5")).contains("an option of capture");
        assertThat(refusal("scale", "--tables", "local")).contains("statements,status,scheduled,isolation", "'local'");
        assertThat(refusal("log", "--tables", "local")).contains("an option of consumers");
        assertThat(refusal("scale", "--jvm", "-Xmx1g")).contains("an option of capture and consumers");
    }

    @Test
    void mostSubcommandsAreNotQuick() throws Exception {
        assertThat(refusal("scale", "--quick")).contains("an option of stores");
        assertThat(refusal("stores", "--quick", "--millis", "5")).contains("--millis is an option of capture");
    }

    @Test
    void aBaselineMustHaveTheLibraries(@TempDir Path directory) throws Exception {
        Files.createFile(directory.resolve("outbox-api.jar"));
        assertThat(refusal("ordinary", "--baseline", directory.toString()))
                .contains("outbox-starter-local", "'" + directory + "'");
        assertThat(refusal("capture", "--baseline", ".")).contains("an option of ordinary");
        assertThat(refusal("ordinary", "--tables", "liberty")).contains("payara,wildfly", "'liberty'");
    }

    @Test
    void aBaselineOfConsumersNeedsItsApplicationAndTheSameWork(@TempDir Path directory) throws Exception {
        String baseline = directory.toString();
        assertThat(refusal("consumers", "--baseline", baseline)).contains("benchmarks/app", "'" + baseline + "'");

        Path target = Files.createDirectories(directory.resolve("benchmarks/app/target"));
        Files.createFile(target.resolve("bench-consumers.war"));
        assertThat(refusal("consumers", "--baseline", baseline, "--tables", "local,batches"))
                .contains("needs --tables local");
    }

    @Test
    void isolationNamesItsRowsAndNeedsABuiltCheckout(@TempDir Path directory) throws Exception {
        assertThat(refusal("isolation", "--check", "--rows", "hangs,nothing"))
                .contains(Stream.concat(
                                Arrays.stream(IsolationRow.values()).map(IsolationRow::option),
                                RetriesBenchmark.ROWS.keySet().stream().sorted())
                        .collect(Collectors.joining(",", " of ", ";")));
        assertThat(refusal("isolation", "--tables", "liberty")).contains("payara,wildfly", "'liberty'");
        assertThat(refusal("isolation", "--rounds", "2")).contains("no option '--rounds'");
        assertThat(refusal("isolation", "--checkout", directory.toString()))
                .contains("benchmarks/app", "'" + directory + "'");
    }

    @Test
    void backlogNamesItsRowsAndChecksItsValues(@TempDir Path directory) throws Exception {
        assertThat(refusal("backlog", "--quick", "--rows", "large,nothing"))
                .contains(Arrays.stream(BacklogBenchmark.Row.values())
                        .map(BacklogBenchmark.Row::name)
                        .collect(Collectors.joining(",", " of ", ";")));
        assertThat(refusal("backlog", "--share", "0.25")).contains("percentage", "'0.25'");
        assertThat(refusal("backlog", "--postgres", "autovacuum")).contains("NAME=VALUE", "'autovacuum'");
        assertThat(refusal("backlog", "--baseline", directory.toString()))
                .contains("benchmarks/app", "'" + directory + "'");
    }

    private static String refusal(String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("../bin/bench"), Arrays.stream(arguments))
                .toList());
        // Should it begin to build after all, then only to fail.
        builder.environment().put("MAVEN_OPTS", "--no-such-option");
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(2);
        return said;
    }
}
