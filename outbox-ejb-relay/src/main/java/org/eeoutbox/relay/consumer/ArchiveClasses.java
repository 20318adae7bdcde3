package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;

/**
 * The class files of one jar or folder, including those that CDI does not discover.
 *
 * @param member a class in it
 * @param root the URL of its default package
 */
@NullMarked
record ArchiveClasses(Class<?> member, String root) {

    private static final String SUFFIX = ".class";

    static Optional<ArchiveClasses> of(Class<?> member) {
        String file = member.getName().replace('.', '/') + SUFFIX;
        return Optional.ofNullable(member.getResource('/' + file))
                .map(URL::toString)
                .filter(url -> url.endsWith(file))
                .map(url -> new ArchiveClasses(member, url.substring(0, url.length() - file.length())));
    }

    /** The names of the classes whose files contain an ASCII text. No class is loaded. */
    List<String> containing(String text) throws IOException {
        int entry = root.indexOf("!/");
        if (entry > 0) {
            // Open Liberty's URLs have the scheme "wsjar:" instead of "jar:".
            Path zip = Path.of(URI.create(root.substring(root.indexOf(':') + 1, entry)));
            try (FileSystem files = FileSystems.newFileSystem(zip)) {
                return inFolder(files.getPath(root.substring(entry + 1)), text);
            }
        }
        return root.startsWith("file:") ? inFolder(Path.of(URI.create(root)), text) : inStream(text);
    }

    private static List<String> inFolder(Path folder, String text) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(SUFFIX)).toList()) {
                if (new String(Files.readAllBytes(file), ISO_8859_1).contains(text)) {
                    names.add(className(folder.relativize(file).toString()));
                }
            }
        }
        return names;
    }

    /**
     * Searches the class files of a URL that opens as a zip stream, as a folder of WildFly's virtual file system does.
     */
    @SuppressWarnings("deprecation") // A server's URL may have characters that a URI refuses, such as a space.
    private List<String> inStream(String text) throws IOException {
        List<String> names = new ArrayList<>();
        try (InputStream in = new URL(root).openStream()) {
            if (in instanceof ZipInputStream zip) {
                for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    if (entry.getName().endsWith(SUFFIX) && new String(zip.readAllBytes(), ISO_8859_1).contains(text)) {
                        names.add(className(entry.getName()));
                    }
                }
            }
        }
        return names;
    }

    private static String className(String file) {
        return file.substring(0, file.length() - SUFFIX.length()).replaceAll("[/\\\\]", ".");
    }
}
