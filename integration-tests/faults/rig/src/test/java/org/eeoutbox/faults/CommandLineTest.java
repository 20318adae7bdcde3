package org.eeoutbox.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLineTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --broker mqtt           | --broker takes kafka, jms, rabbitmq or local, not 'mqtt'
            --concurrency 0         | --concurrency takes a number from 1 to 256
            --batch-size 0          | --batch-size takes a number from 1 to 1000
            --soak 1m --batch-size 5 | --soak has no consumers
            --on-failure skip       | --on-failure takes retry or park, not 'skip'
            --soak 1m --broker local | --soak has no consumers
            --without-inbox --broker jms | --without-inbox needs --broker kafka
            --outage slow           | --outage takes fails, hangs or refuses, not 'slow'
            --outage hangs --on-failure retry | --outage needs --on-failure park
            --db oracle             | --db takes postgresql, mariadb or mysql, not 'oracle'
            --db                    | --db needs a value
            --db mysql --relay cdc  | --relay cdc needs PostgreSQL
            --soak 30m --db mariadb | --soak needs PostgreSQL
            """)
    void badOptionsAreRejectedBeforeAnythingIsBuiltOrStarted(String options, String message) throws Exception {
        Process script = new ProcessBuilder(("../../../bin/faults " + options).split(" "))
                .redirectErrorStream(true)
                .start();
        assertThat(new String(script.getInputStream().readAllBytes(), UTF_8)).startsWith("faults: " + message);
        assertThat(script.waitFor()).isEqualTo(2);
        assertThat(Faults.commandLine().execute(options.split(" "))).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"--db=mysql, bin/install-mysql 8.4", "--broker=rabbitmq, bin/install-rabbitmq"})
    void aMissingInstallationIsReportedInOneLine(String option, String fix, @TempDir Path empty) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        Faults.class.getName(),
                        option)
                .redirectErrorStream(true);
        command.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        command.environment().put("XDG_CACHE_HOME", empty.toString());
        Process faults = command.start();

        assertThat(new String(faults.getInputStream().readAllBytes(), UTF_8).lines())
                .singleElement(STRING)
                .startsWith("faults: ")
                .endsWith("; run " + fix);
        assertThat(faults.waitFor()).isEqualTo(1);
    }
}
