package org.eeoutbox.cli;

import java.io.Console;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Asks the person who has typed the command, if there is one. */
@NullMarked
final class Terminal {

    private Terminal() {}

    /** False without asking if input or output is redirected, or in a CI job, which may have a terminal that nobody watches. */
    @SuppressWarnings("SystemConsoleNull") // It can be null before Java 22, and from Java 25.
    static boolean declines(String question, Map<String, String> environment) {
        Console console = System.console();
        if (console == null || !isTerminal(console) || environment.containsKey("CI")) {
            return false;
        }
        String reply = console.readLine("%s Type yes to continue: ", question);
        return reply == null || !reply.strip().equalsIgnoreCase("yes");
    }

    /** Java 22 to 24 have a console for redirected streams too. */
    private static boolean isTerminal(Console console) {
        try {
            return Boolean.TRUE.equals(Console.class.getMethod("isTerminal").invoke(console));
        } catch (ReflectiveOperationException beforeJava22) {
            return true;
        }
    }
}
