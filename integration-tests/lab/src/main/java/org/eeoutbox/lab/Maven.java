package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Runs Maven with a local repository: the program in {@code outbox.tests.maven}, or {@code mvn} on the PATH. */
@NullMarked
public record Maven(Path repository) {
    /** With the local repository of the running build, which Surefire and Failsafe pass to their tests. */
    public static Maven ofThisBuild() {
        return new Maven(
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository")));
    }

    /** With a new local repository that shares the developer's downloads, but has never seen EE Outbox. */
    public static Maven withoutOutbox(Path repository) throws IOException {
        Path downloads = ofThisBuild().repository();
        link(downloads, repository, "org");
        link(downloads.resolve("org"), repository.resolve("org"), "eeoutbox");
        return new Maven(repository);
    }

    /** Runs a build, and throws if it fails. */
    public void run(Path project, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                System.getProperty("outbox.tests.maven", "mvn"), "-B", "-ntp", "-Dmaven.repo.local=" + repository));
        words.addAll(List.of(arguments));
        Command.run(project, words);
    }

    /** The file of {@code group:artifact:version:extension}, downloaded if it is missing. */
    public Path resolve(String coordinates) throws IOException {
        String[] parts = coordinates.split(":", -1);
        Path file = repository.resolve(
                Path.of(parts[0].replace('.', '/'), parts[1], parts[2], parts[1] + "-" + parts[2] + "." + parts[3]));
        if (Files.notExists(file)) {
            Path empty = Files.createTempDirectory("outbox-download-");
            run(
                    empty,
                    "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy",
                    "-Dartifact=" + coordinates,
                    "-DoutputDirectory=" + empty);
            Directories.delete(empty);
        }
        return file;
    }

    private static void link(Path from, Path to, String except) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.filter(each -> !each.endsWith(except)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }
}
