package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the build's JDK, and the oldest one on which the published jars run. */
@NullMarked
public final class Jdks {
    private static final String PROPERTY = "outbox.tests.jdk";
    private static final int OLDEST = 17;
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");

    private Jdks() {}

    static Path current() {
        return Path.of(System.getProperty("java.home"));
    }

    /** The home of the JDK that the system property names, or else of an installed JDK 17. */
    public static Path oldest() throws IOException {
        String configured = System.getProperty(PROPERTY);
        List<Path> candidates = configured == null ? installed() : List.of(Path.of(configured));
        for (Path home : candidates) {
            if (releaseOf(home) == OLDEST) {
                return home;
            }
        }
        throw new IOException(
                "No JDK " + OLDEST + " among " + candidates + ". Name one with -D" + PROPERTY + "=/path/to/jdk.");
    }

    private static List<Path> installed() throws IOException {
        List<Path> homes = new ArrayList<>();
        for (Path parent : List.of(current().resolve("..").normalize(), Path.of("/usr/lib/jvm"))) {
            if (Files.isDirectory(parent)) {
                try (Stream<Path> children = Files.list(parent)) {
                    children.sorted().forEach(homes::add);
                }
            }
        }
        homes.add(MySql.cache().resolve("ee-outbox/jdk-" + OLDEST + "/lib/jvm")); // Where .ci/run installs it.
        return homes.stream().distinct().toList();
    }

    private static int releaseOf(Path home) throws IOException {
        Path file = home.resolve("release");
        if (!Files.isRegularFile(file)) {
            return 0;
        }
        return VERSION.matcher(Files.readString(file))
                .results()
                .mapToInt(match -> Integer.parseInt(match.group(1)))
                .findFirst()
                .orElse(0);
    }
}
