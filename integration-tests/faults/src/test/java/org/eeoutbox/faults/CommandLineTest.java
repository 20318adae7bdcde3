package org.eeoutbox.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLineTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --broker mqtt           | --broker takes kafka, jms, rabbitmq or local, not 'mqtt'
            --concurrency 0         | --concurrency takes a number from 1 to 256
            --on-failure skip       | --on-failure takes retry or quarantine, not 'skip'
            --soak 1m --broker local | --soak has no consumers
            --db oracle             | --db takes postgresql, mariadb or mysql, not 'oracle'
            --db                    | --db needs a value
            --db mysql --relay cdc  | --relay cdc needs PostgreSQL
            --soak 30m --db mariadb | --soak needs PostgreSQL
            """)
    void badOptionsAreRejectedBeforeAnythingIsBuiltOrStarted(String options, String message) throws Exception {
        Process script = new ProcessBuilder(("../../bin/faults " + options).split(" "))
                .redirectErrorStream(true)
                .start();
        assertThat(new String(script.getInputStream().readAllBytes(), UTF_8)).startsWith("faults: " + message);
        assertThat(script.waitFor()).isEqualTo(2);
        assertThat(Faults.commandLine().execute(options.split(" "))).isEqualTo(2);
    }
}
