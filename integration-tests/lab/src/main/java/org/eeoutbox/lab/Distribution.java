package org.eeoutbox.lab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** An application server that is no dependency of the build, so that only a test that starts it downloads it. */
@NullMarked
enum Distribution {
    GLASSFISH,
    OPEN_LIBERTY,
    PAYARA_MICRO_6,
    PAYARA_SERVER,
    WILDFLY,
    WILDFLY_PREVIEW;

    Path file() throws IOException {
        Properties coordinates = new Properties();
        try (InputStream in = Distribution.class.getResourceAsStream("distributions.properties")) {
            coordinates.load(in);
        }
        return Maven.ofThisBuild().resolve(coordinates.getProperty(name()));
    }

    /** Installs a fresh copy below a directory, and returns the server's home. */
    Path unpack(Path directory) throws IOException {
        Path home = Files.createTempDirectory(Files.createDirectories(directory), "server")
                .toAbsolutePath();
        try (FileSystem zip = FileSystems.newFileSystem(file());
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            for (Path entry : entries.filter(each -> each.getNameCount() > 1).toList()) {
                Path copy = Files.copy(
                        entry,
                        home.resolve(entry.subpath(1, entry.getNameCount()).toString()));
                if (entry.toString().contains("/bin/") && !copy.toFile().setExecutable(true)) {
                    throw new IOException("Cannot make " + copy + " executable");
                }
            }
        }
        return home;
    }
}
