package org.eeoutbox.tests.ordinary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.lab.Command;

/** A copy of a Maven project, which the Maven that Quarkus needs builds against this build's modules. */
record QuarkusProject(Path directory) {

    private static final Path TARGET = Path.of("target").toAbsolutePath();

    static QuarkusProject copyOf(Path original) throws IOException {
        QuarkusProject project = new QuarkusProject(Files.createTempDirectory(TARGET, "project"));
        // Otherwise Maven would find the checkout's options.
        Files.createDirectory(project.directory.resolve(".mvn"));
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!original.relativize(file).startsWith("target")) {
                    project.write(original.relativize(file).toString(), Files.readString(file));
                }
            }
        }
        return project;
    }

    void write(String file, String text) throws IOException {
        Path target = directory.resolve(file);
        Files.createDirectories(target.getParent());
        Files.writeString(target, text);
    }

    void replace(String file, String old, String replacement) throws IOException {
        write(file, Files.readString(directory.resolve(file)).replace(old, replacement));
    }

    /** Returns the output, or throws with its end. */
    String maven(String... arguments) throws IOException {
        return Command.run(directory, command(arguments));
    }

    List<String> command(String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                "sh",
                System.getProperty("outbox.tests.maven"),
                "-B",
                "-ntp",
                "-Dquarkus.analytics.disabled=true",
                "-Dmaven.repo.local=" + TARGET.resolve("repository"),
                "-Dmaven.repo.local.tail=" + System.getProperty("outbox.tests.repository")));
        words.addAll(List.of(arguments));
        return words;
    }
}
