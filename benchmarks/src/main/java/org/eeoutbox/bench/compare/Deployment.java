package org.eeoutbox.bench.compare;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** What a server needs for an application with the outbox and its way to Kafka, and for the same without them. */
final class Deployment {

    static final String WITH = "with the outbox";
    static final String WITHOUT = "without";
    static final String SECONDS = "deployed within, s";

    private final Lab lab;

    Deployment(Lab lab) {
        this.lab = lab;
    }

    /** Starts a server for each figure. */
    void measure(Table table, int rounds) throws Exception {
        Path war = lab.site().war();
        Path plain = without(war, lab.site().directory());
        for (int round = 0; round < rounds; round++) {
            measure(table, WITH, war, "with" + round);
            measure(table, WITHOUT, plain, "without" + round);
        }
    }

    private void measure(Table table, String row, Path war, String name) throws Exception {
        try (PayaraOutbox server = lab.server(name, war)) {
            server.awaitReady();
            table.add(row, SECONDS, server.deploySeconds());
            Memory.measure(table, row, server.pid());
        }
    }

    /** The same application, which neither stores events nor sends them: no library, no channel, two entities. */
    private static Path without(Path war, Path directory) throws IOException {
        Path copy = Files.copy(war, directory.resolve("without.war"), StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem content = FileSystems.newFileSystem(copy)) {
            Path classes = content.getPath("WEB-INF/classes");
            delete(content.getPath("WEB-INF/lib"), ".*");
            delete(classes.resolve("org/eeoutbox/bench/app"), "(?!PlainRow|Account).*");
            Files.delete(classes.resolve("META-INF/microprofile-config.properties"));
            Path unit = classes.resolve("META-INF/persistence.xml");
            Files.writeString(unit, Files.readString(unit).replaceAll("<mapping-file>.*</mapping-file>", ""));
        }
        return copy;
    }

    private static void delete(Path folder, String names) throws IOException {
        List<Path> found;
        try (Stream<Path> files = Files.list(folder)) {
            found = files.filter(file -> file.getFileName().toString().matches(names))
                    .toList();
        }
        for (Path file : found) {
            Files.delete(file);
        }
    }
}
