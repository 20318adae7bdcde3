package org.eeoutbox.tests.serverdefaults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.lab.Command;

/** A copy of a Maven project, which is built against this build's modules. */
record QuarkusProject(Path directory) {

    static final Path EXAMPLE = Path.of("../../../examples/quarkus");

    private static final Path TARGET = Path.of("target").toAbsolutePath();

    static QuarkusProject copyOf(Path original) throws IOException {
        QuarkusProject project = new QuarkusProject(Files.createTempDirectory(TARGET, "project"));
        // Otherwise Maven would find the checkout's options.
        Files.createDirectory(project.directory.resolve(".mvn"));
        return project.with(original);
    }

    /** Adds the files of a folder. */
    QuarkusProject with(Path original) throws IOException {
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!original.relativize(file).startsWith("target")) {
                    write(original.relativize(file).toString(), Files.readString(file));
                }
            }
        }
        return this;
    }

    /** Takes the artifact ids of Quarkus's and the outbox's modules. */
    QuarkusProject add(String... artifacts) throws IOException {
        for (String artifact : artifacts) {
            String origin = artifact.startsWith("outbox-")
                    ? "<groupId>org.eeoutbox</groupId><version>0.1.0-SNAPSHOT</version>"
                    : "<groupId>io.quarkus</groupId>";
            String end = "\n  </dependencies>";
            replace(
                    "pom.xml",
                    end,
                    "<dependency>" + origin + "<artifactId>" + artifact + "</artifactId></dependency>" + end);
        }
        return this;
    }

    QuarkusProject remove(String... artifacts) throws IOException {
        String dependency =
                "(?s)<dependency>((?!</dependency>).)*>(" + String.join("|", artifacts) + ")<.*?</dependency>";
        write("pom.xml", Files.readString(directory.resolve("pom.xml")).replaceAll(dependency, ""));
        return this;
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
                "-Dquarkus.http.test-port=0",
                "-Dquarkus.analytics.disabled=true",
                "-Dmaven.repo.local=" + TARGET.resolve("repository"),
                "-Dmaven.repo.local.tail=" + System.getProperty("outbox.tests.repository")));
        words.addAll(List.of(arguments));
        return words;
    }
}
