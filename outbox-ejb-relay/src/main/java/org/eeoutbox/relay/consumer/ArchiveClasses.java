package org.eeoutbox.relay.consumer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;

/**
 * The class files of one jar or folder, including those that CDI does not discover.
 *
 * @param loader one that can load its classes
 * @param root the URL of its default package
 */
@NullMarked
record ArchiveClasses(ClassLoader loader, String root) {

    private static final String SUFFIX = ".class";
    private static final String BEANS_XML = "META-INF/beans.xml";
    private static final String WAR_CLASSES = "WEB-INF/classes/";
    private static final String OUTBOX = "org/eeoutbox/";
    private static final Pattern OTHER_MODE = Pattern.compile("bean-discovery-mode\\s*=\\s*.(none|all)|<exclude\\s");

    static Optional<ArchiveClasses> of(Class<?> member) {
        String file = member.getName().replace('.', '/') + SUFFIX;
        return Optional.ofNullable(member.getResource('/' + file))
                .map(URL::toString)
                .filter(url -> url.endsWith(file))
                .map(url ->
                        new ArchiveClasses(member.getClassLoader(), url.substring(0, url.length() - file.length())));
    }

    /**
     * Lists a WAR's own classes, and the application's jars whose {@code beans.xml} lets CDI discover annotated beans. Those of the
     * server and of the outbox are left out, which only saves time.
     */
    static List<ArchiveClasses> withAnnotatedBeans(ClassLoader loader) {
        ClassLoader server = Objects.requireNonNullElse(
                ArchiveClasses.class.getClassLoader().getParent(), ClassLoader.getPlatformClassLoader());
        Set<String> others = Stream.concat(
                        roots(server.resources(BEANS_XML), BEANS_XML), roots(loader.resources(OUTBOX), OUTBOX))
                .collect(Collectors.toSet());
        Stream<String> jars = roots(loader.resources(BEANS_XML), BEANS_XML)
                .filter(root -> !others.contains(root) && discoversAnnotated(root + BEANS_XML));
        Stream<String> war = roots(loader.resources(""), "")
                .filter(root -> root.endsWith("/" + WAR_CLASSES))
                .filter(root -> discoversAnnotated(root.replace(WAR_CLASSES, "WEB-INF/beans.xml")));
        return Stream.concat(war, jars)
                .map(root -> new ArchiveClasses(loader, root))
                .toList();
    }

    private static Stream<String> roots(Stream<URL> resources, String name) {
        return resources
                .map(URL::toString)
                .filter(url -> url.endsWith(name))
                .map(url -> url.substring(0, url.length() - name.length()));
    }

    /** In the other modes, a class without a scope is a bean, or is left out on purpose. A WAR needs no such file. */
    @SuppressWarnings("deprecation") // A server's URL may have characters that a URI refuses, such as a space.
    private static boolean discoversAnnotated(String beansXml) {
        try {
            URLConnection file = new URL(beansXml).openConnection();
            file.setUseCaches(false); // A cached jar stays open after an undeployment.
            try (InputStream in = file.getInputStream()) {
                return !OTHER_MODE
                        .matcher(new String(in.readAllBytes(), ISO_8859_1))
                        .find();
            }
        } catch (IOException missing) {
            return true;
        }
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
