package org.eeoutbox.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Lab;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommandLineTest {

    private final StringWriter output = new StringWriter();
    private final List<Subcommand> started = new ArrayList<>();

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        --tables drain,nothing | drain, hot, single | 'nothing'
        --only nobody | outbox,outbox-throughput | 'nobody'
        --rounds 0 | from 1 | '0'
        --rounds -1 | from 1 | '-1'
        --rounds two | from 1 | 'two'
        --json --quick | --json | '--quick'
        --distance 1 | such as 1ms | '1'
        --check --distance 7.5ms | needs a recorded run | 'full@7.5ms'
        --quick backlog | options after | 'backlog'
        nothing | bin/bench --help | 'nothing'
        capture --fsync no | on,off | 'no'
        capture --baseline . | Unknown option | '--baseline'
        consumers --tables drain | local,kafka,heap | 'drain'
        consumers --millis 5 | Unknown option | '--millis'
        consumers --baseline DIR | benchmarks/app | 'DIR'
        scale --tables local | statements,status,scheduled,isolation | 'local'
        scale --broker jms | Unknown option | '--broker'
        scale --jvm -Xmx1g | Unknown option | '--jvm'
        scale --quick | Unknown option | '--quick'
        isolation --check --rows hangs,nothing | slow,outage,retries | 'nothing'
        isolation --tables liberty | payara,wildfly | 'liberty'
        isolation --rounds 2 | Unknown option | '--rounds'
        isolation --checkout DIR | benchmarks/app | 'DIR'
        backlog --rows large,nothing | large, small, single, writers, latency | 'nothing'
        backlog --rows , | needs a value | --rows
        backlog --rates 200,0 | from 1 | '0'
        backlog --share 0.25 | percentage | '0.25'
        backlog --postgres autovacuum | NAME=VALUE | autovacuum
        backlog --baseline DIR | benchmarks/app | 'DIR'
        --json DIR | can be written | 'DIR'
        --json DIR/missing/a.json | can be written | 'DIR/missing/a.json'
        --json DIR/outbox-api.jar/a.json | can be written | 'DIR/outbox-api.jar/a.json'
        """)
    void refusesBadInputBeforeTheBuild(String arguments, String rule, String value) throws IOException {
        Files.createFile(directory.resolve("outbox-api.jar"));

        assertThat(execute(arguments)).isEqualTo(2);
        assertThat(output.toString()).contains(rule, value.replace("DIR", directory.toString()));
        assertThat(started).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--quick --rounds 3 --json DIR/new.json",
                "--json DIR/benchmarks/app/target/bench.war",
                "--tables capture --only outbox,debezium --distance 0.5ms",
                "capture --rounds 14 --millis 250 --fsync off --jvm -XX:StartFlightRecording=filename=a.jfr",
                "backlog --baseline DIR --rows latency --rates 200,500 --distance 1ms",
                "backlog --rows writers --share 50% --postgres autovacuum=off",
                "scale --tables isolation --rounds 3",
                "consumers --tables local --baseline DIR --distance 1ms",
                "isolation --check --checkout DIR --rows retries,hangs-many --parked 2000",
                "record",
                "record --parts far,latency",
                "page"
            })
    void acceptsTheDocumentedCommands(String arguments) throws IOException {
        buildCheckout();

        assertThat(execute(arguments)).as("%s", output).isZero();
        assertThat(started).hasSize(1);
        assertThat(started.get(0).modules()).allMatch(module -> Files.exists(Path.of("..", module, "pom.xml")));
    }

    @Test
    void aBaselineOfConsumersNeedsTheSameWork() throws IOException {
        buildCheckout();

        assertThat(execute("consumers --baseline DIR --tables local,batches")).isEqualTo(2);
        assertThat(output.toString()).contains("needs --tables local");
    }

    @Test
    void helpStartsNothing() {
        assertThat(execute("--help")).isZero();
        assertThat(execute("backlog --help")).isZero();
        assertThat(output.toString()).contains(Lab.NAMES).contains("--rates");
        assertThat(started).isEmpty();
    }

    private void buildCheckout() throws IOException {
        for (String war :
                List.of(Checkout.APP_WAR, Checkout.QUICKSTART_WAR, "benchmarks/app/target/bench-consumers.war")) {
            Files.createDirectories(directory.resolve(war).getParent());
            Files.createFile(directory.resolve(war));
        }
    }

    private int execute(String arguments) {
        CommandLine line = Bench.commandLine(command -> {
            started.add(command);
            return 0;
        });
        line.setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
        return line.execute(Stream.of(arguments.split(" ", -1))
                .map(word -> word.replace("DIR", directory.toString()))
                .toArray(String[]::new));
    }
}
