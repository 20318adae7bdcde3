package org.eeoutbox.lab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A WAR that is edited in place. */
@NullMarked
public record War(Path path) {
    private static final String CLASSES = "WEB-INF/classes/";
    private static final String LIB = "WEB-INF/lib/";

    /** Creates an empty WAR. */
    public static War create(Path path) throws IOException {
        Directories.createParent(path);
        Files.deleteIfExists(path);
        FileSystems.newFileSystem(path, Map.of("create", "true")).close();
        return new War(path);
    }

    /** Copies a WAR into a directory, under the same name. */
    public static War copy(Path original, Path directory) throws IOException {
        return new War(Files.copy(
                original,
                Files.createDirectories(directory).resolve(original.getFileName()),
                StandardCopyOption.REPLACE_EXISTING));
    }

    /** Adds or replaces a file, named from the WAR's root. */
    public War withFile(String name, String content) throws IOException {
        return with(name, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds or replaces a class path resource. */
    public War withResource(String name, String content) throws IOException {
        return withFile(CLASSES + name, content);
    }

    /** Adds a class with its nested classes. */
    public War withClass(Class<?> type) throws IOException {
        for (Class<?> member : type.getNestMembers()) {
            String name = member.getName().replace('.', '/') + ".class";
            try (InputStream in = member.getResourceAsStream("/" + name)) {
                with(CLASSES + name, in.readAllBytes());
            }
        }
        return this;
    }

    /** Adds a class file that is not on this JVM's class path. */
    public War withCompiledClass(String binaryName, Path file) throws IOException {
        return with(CLASSES + binaryName.replace('.', '/') + ".class", Files.readAllBytes(file));
    }

    /** Adds a jar, or a directory of classes as a jar. */
    public War withLibrary(Path library) throws IOException {
        if (!Files.isDirectory(library)) {
            return with(LIB + library.getFileName(), Files.readAllBytes(library));
        }
        Path jar = path.resolveSibling(library.getFileName() + "-" + Integer.toHexString(library.hashCode()) + ".jar");
        try (FileSystem to = FileSystems.newFileSystem(jar, Map.of("create", "true"));
                Stream<Path> files = Files.walk(library)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(
                        file,
                        Directories.createParent(
                                to.getPath(library.relativize(file).toString())));
            }
        }
        withLibrary(jar);
        Files.delete(jar);
        return this;
    }

    /** Adds the jars of another WAR whose file names are wanted. */
    public War withLibrariesOf(Path other, Predicate<String> wanted) throws IOException {
        try (FileSystem from = FileSystems.newFileSystem(other);
                FileSystem to = FileSystems.newFileSystem(path);
                Stream<Path> jars = Files.list(from.getPath(LIB))) {
            for (Path jar : jars.filter(each -> wanted.test(each.getFileName().toString()))
                    .toList()) {
                Files.copy(jar, Directories.createParent(to.getPath(jar.toString())));
            }
        }
        return this;
    }

    private War with(String name, byte[] content) throws IOException {
        try (FileSystem war = FileSystems.newFileSystem(path)) {
            Files.write(Directories.createParent(war.getPath(name)), content);
        }
        return this;
    }
}
