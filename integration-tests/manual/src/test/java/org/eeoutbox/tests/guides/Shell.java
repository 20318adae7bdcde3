package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.eeoutbox.cli.Outboxctl;
import org.junit.platform.commons.support.ReflectionSupport;
import picocli.CommandLine;

/** Runs {@code outboxctl} in this JVM, since no other process can reach the kit's database. */
record Shell(String url, Map<String, String> environment) {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|#.*|(\\S+)");

    String run(String commands) throws NoSuchMethodException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("OUTBOX_URL", url);
        Method commandLine = Outboxctl.class.getDeclaredMethod("commandLine", Map.class);
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        for (String command : commands.lines().toList()) {
            List<String> words = WORD.matcher(command)
                    .results()
                    .filter(word -> !word.group().startsWith("#"))
                    .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                    .toList();
            assertThat(words).startsWith("outboxctl");
            int exitCode = ((CommandLine) ReflectionSupport.invokeMethod(commandLine, null, variables))
                    .setOut(out)
                    .setErr(out)
                    .execute(words.stream().skip(1).toArray(String[]::new));
            assertThat(exitCode).as("%s%n%s", command, printed).isZero();
        }
        return printed.toString();
    }
}
