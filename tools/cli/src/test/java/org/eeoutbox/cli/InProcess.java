package org.eeoutbox.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.eeoutbox.cli.OutboxctlIT.Answer;

/** Runs outboxctl in the test's JVM. */
final class InProcess {

    private InProcess() {}

    static Answer run(Map<String, String> environment, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = Outboxctl.commandLine(environment)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        return new Answer(exitCode, out.toString(), err.toString());
    }
}
