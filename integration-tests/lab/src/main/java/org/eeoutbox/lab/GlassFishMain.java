package org.eeoutbox.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * Runs GlassFish Embedded, and then one admin command for each line of the standard input, since the server's own prompt needs a
 * terminal. Ends with that input. Uses reflection because the server is no dependency of the build.
 */
@NullMarked
final class GlassFishMain {
    static final String READY = "Waiting for a command after ";

    private GlassFishMain() {}

    static void main(String[] arguments) throws ReflectiveOperationException, IOException {
        Class.forName("org.glassfish.runnablejar.UberMain")
                .getMethod("main", String[].class)
                .invoke(null, (Object) arguments);
        Class<?> runnerType = Class.forName("org.glassfish.embeddable.CommandRunner");
        Class<?> resultType = Class.forName("org.glassfish.embeddable.CommandResult");
        Object runner = Class.forName("org.glassfish.internal.api.Globals")
                .getMethod("get", Class.class)
                .invoke(null, runnerType);
        System.out.println(READY + "the start");
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split("\t", -1);
                Object result = runnerType
                        .getMethod("run", String.class, String[].class)
                        .invoke(runner, words[0], Arrays.copyOfRange(words, 1, words.length));
                System.out.println(resultType.getMethod("getOutput").invoke(result));
                System.out.println(READY + resultType.getMethod("getExitStatus").invoke(result));
            }
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }
}
