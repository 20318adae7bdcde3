package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Runs outboxctl in the test's JVM. */
@NullMarked
public record OperatorShell(String url, String user, String password) {

    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    /** Runs a line that begins with "outboxctl", checks its exit code, and returns all of its output. */
    public String run(String line, int exitCode) {
        StringWriter output = new StringWriter();
        int actual = Outboxctl.commandLine(
                        Map.of("OUTBOX_URL", url, "OUTBOX_USER", user, "OUTBOX_PASSWORD", password, "CI", "true"))
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(WORD.matcher(line)
                        .results()
                        .skip(1)
                        .map(word -> word.group().replace("'", ""))
                        .toArray(String[]::new));
        assertThat(actual).as("%s%n%s", line, output).isEqualTo(exitCode);
        return output.toString();
    }
}
