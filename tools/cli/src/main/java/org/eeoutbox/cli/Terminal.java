package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Gives the person who has typed a command, if there is one, the time to stop it. */
@NullMarked
final class Terminal {

    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 50;

    private Terminal() {}

    /** False if input or output is redirected, or in a CI job. */
    @SuppressWarnings("SystemConsoleNull") // It can be null before Java 22, and from Java 25.
    static boolean isPresent(Map<String, String> environment) {
        Console console = System.console();
        return console != null && isTerminal(console) && !environment.containsKey("CI");
    }

    /** Announces a change, and returns whether somebody has stopped it in time. Any line but "yes" does. */
    static boolean stops(String announcement, PrintWriter out) {
        out.print(announcement + " It begins in " + GRACE.toSeconds()
                + " seconds, unless you press Enter or Ctrl-C. Type yes to continue: ");
        out.flush();
        long start = System.nanoTime();
        try {
            // A read could not be timed out, and would suspend a background job.
            while (System.in.available() == 0) {
                if (System.nanoTime() - start >= GRACE.toNanos()) {
                    out.println();
                    return false;
                }
                Thread.sleep(POLL_MILLIS);
            }
            String reply = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
            return reply == null || !reply.strip().equalsIgnoreCase("yes");
        } catch (IOException hungUp) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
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
