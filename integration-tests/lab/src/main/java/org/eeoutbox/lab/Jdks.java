package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds a JDK for a server that needs a newer one than the build. */
@NullMarked
public final class Jdks {
    private static final String PROPERTY = "outbox.tests.jdk";
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");

    private Jdks() {}

    static Path current() {
        return Path.of(System.getProperty("java.home"));
    }

    /** The home of the JDK that the system property names, or else of the first installed one that is new enough. */
    public static Path atLeast(int release) throws IOException {
        String configured = System.getProperty(PROPERTY);
        List<Path> candidates = configured == null ? installed() : List.of(Path.of(configured));
        for (Path home : candidates) {
            if (releaseOf(home) >= release) {
                return home;
            }
        }
        throw new IOException("No JDK " + release + " or later among " + candidates + ". Name one with -D" + PROPERTY
                + "=/path/to/jdk.");
    }

    private static List<Path> installed() throws IOException {
        List<Path> homes = new ArrayList<>(List.of(current()));
        for (Path parent : List.of(current().resolve("..").normalize(), Path.of("/usr/lib/jvm"))) {
            if (Files.isDirectory(parent)) {
                try (Stream<Path> children = Files.list(parent)) {
                    children.sorted().forEach(homes::add);
                }
            }
        }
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
