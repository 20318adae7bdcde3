package org.eeoutbox.tests.quickstart;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A copy of a WAR, to be edited. */
record War(Path path) {
    /** The quickstart, built against the working tree. */
    static final Path QUICKSTART = Path.of("target/shop.war").toAbsolutePath();

    static War copy(Path original, Path directory) throws IOException {
        return new War(Files.copy(original, Files.createDirectories(directory).resolve(original.getFileName())));
    }

    War withResource(String name, String content) throws IOException {
        return with(name, content.getBytes(StandardCharsets.UTF_8));
    }

    War withClass(Class<?> type) throws IOException {
        for (Class<?> member : type.getNestMembers()) {
            String name = member.getName().replace('.', '/') + ".class";
            try (InputStream in = member.getResourceAsStream("/" + name)) {
                with(name, in.readAllBytes());
            }
        }
        return this;
    }

    War withLibrariesOf(Path other, Predicate<String> wanted) throws IOException {
        try (FileSystem from = FileSystems.newFileSystem(other);
                FileSystem to = FileSystems.newFileSystem(path);
                Stream<Path> jars = Files.list(from.getPath("WEB-INF/lib"))) {
            Files.createDirectories(to.getPath("WEB-INF/lib"));
            for (Path jar : jars.filter(each -> wanted.test(each.getFileName().toString()))
                    .toList()) {
                Files.copy(jar, to.getPath(jar.toString()));
            }
        }
        return this;
    }

    private War with(String name, byte[] content) throws IOException {
        try (FileSystem war = FileSystems.newFileSystem(path)) {
            Path file = war.getPath("WEB-INF/classes", name);
            Files.createDirectories(file.getParent());
            Files.write(file, content);
        }
        return this;
    }
}
