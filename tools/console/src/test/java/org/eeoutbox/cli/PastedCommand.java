package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.Command;
import org.jspecify.annotations.NullMarked;

/** Lets a shell split a command line, and runs outboxctl with those arguments in this JVM, where an in-memory database is. */
@NullMarked
public final class PastedCommand {

    private PastedCommand() {}

    /** Fails unless the command exits with 0. */
    public static void run(String line, Map<String, String> environment, Path directory) throws IOException {
        String arguments =
                Command.run(directory, List.of("sh", "-c", "outboxctl() { printf '%s\\n' \"$@\"; }; " + line));
        StringWriter output = new StringWriter();
        int exitCode = Outboxctl.commandLine(environment)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments.lines().toArray(String[]::new));
        assertThat(exitCode).as("%s: %s", line, output).isZero();
    }
}
