package org.eeoutbox.tests.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Maven with a local repository that shares the developer's downloads, but has never seen EE Outbox. */
record Maven(Path repository) {
    static Maven withoutOutbox(Path repository) throws IOException {
        Path downloads = Path.of(System.getProperty("outbox.tests.repository"));
        link(downloads, repository, "org");
        link(downloads.resolve("org"), repository.resolve("org"), "eeoutbox");
        return new Maven(repository);
    }

    void run(Path project, String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(
                List.of(System.getProperty("outbox.tests.maven"), "-B", "-ntp", "-Dmaven.repo.local=" + repository));
        words.addAll(List.of(arguments));
        Command.run(project, words);
    }

    void unpack(String artifact, Path directory) throws IOException, InterruptedException {
        run(
                Files.createDirectories(directory),
                "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:unpack",
                "-Dartifact=" + artifact + ":zip",
                "-DoutputDirectory=" + directory);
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
