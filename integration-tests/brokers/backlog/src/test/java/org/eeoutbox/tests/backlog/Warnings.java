package org.eeoutbox.tests.backlog;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The warnings and errors that servers and brokers log from now on. */
final class Warnings {

    /** The levels of java.util.logging, Log4j, RabbitMQ and Liberty. */
    private static final Pattern LEVEL =
            Pattern.compile("\\b(WARN|WARNING|ERROR|SEVERE|FATAL)\\b|\\[(warning|error)]|] \\p{XDigit}{8} \\S+ +[WE] ");

    private final Map<Path, Integer> starts = new HashMap<>();

    Warnings(List<Path> logs) throws IOException {
        for (Path log : logs) {
            starts.put(log, Files.readString(log, ISO_8859_1).length());
        }
    }

    List<String> except(Pattern expected) throws IOException {
        return lines().stream().filter(expected.asPredicate().negate()).toList();
    }

    List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Map.Entry<Path, Integer> start : starts.entrySet()) {
            Files.readString(start.getKey(), ISO_8859_1)
                    .substring(start.getValue())
                    // Payara colours the level, and puts the message on the next line.
                    .replaceAll("\\e\\[[0-9;]*m", "")
                    .replaceAll("(\\[\\[|\\|)\\R", "")
                    .lines()
                    .filter(LEVEL.asPredicate())
                    .forEach(lines::add);
        }
        return lines;
    }
}
