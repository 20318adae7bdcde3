package org.eeoutbox.internal.config;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * Reads the application's own {@code microprofile-config.properties}, and the files of all profiles beside them. The
 * configuration cannot tell which those are: each server names its sources differently, and omits inactive profiles.
 */
public final class ApplicationFiles {

    private ApplicationFiles() {}

    /**
     * Lists what the files set.
     *
     * @param loader the application's
     * @return keys without their profile, and values with their expressions unexpanded
     */
    public static List<Map.Entry<String, String>> settings(ClassLoader loader) {
        List<String> suffixes = new ArrayList<>(List.of(""));
        loader.resources("META-INF/microprofile-config.properties")
                .flatMap(file -> neighbours(file).stream())
                .filter(path -> path.matches("(.*/)?microprofile-config-[^/]+\\.properties"))
                .forEach(path -> suffixes.add(path.replaceAll(".*microprofile-config|\\.properties$", "")));
        return suffixes.stream()
                .distinct()
                .flatMap(suffix -> read(loader, suffix))
                .toList();
    }

    private static Stream<Map.Entry<String, String>> read(ClassLoader loader, String suffix) {
        try {
            return PropertiesRepairs.files(loader, suffix).stream()
                    .flatMap(file -> file.intended().entrySet().stream())
                    .map(each -> Map.entry(each.getKey().replaceFirst("^%[^.]*\\.", ""), each.getValue()));
        } catch (IllegalArgumentException malformed) {
            // The server reports that when the file's profile is active.
            return Stream.empty();
        }
    }

    /** Lists a file's archive or folder; nothing for a kind of URL that does not allow it. */
    @SuppressWarnings("deprecation") // A server's URL may have characters that a URI refuses, such as a space.
    private static List<String> neighbours(URL file) {
        try {
            int archiveEnd = file.getPath().indexOf("!/");
            if (archiveEnd > 0) {
                URI archive = URI.create(file.getPath().substring(0, archiveEnd).replace(" ", "%20"));
                try (ZipFile zip = new ZipFile(new File(archive))) {
                    return zip.stream().map(ZipEntry::getName).toList();
                }
            }
            try (InputStream folder = new URL(file, ".").openStream()) {
                return names(folder);
            }
        } catch (IOException | IllegalArgumentException e) {
            return List.of();
        }
    }

    /** WildFly's {@code vfs:} opens a folder as an archive, and {@code file:} as a line for each name. */
    private static List<String> names(InputStream folder) throws IOException {
        if (!(folder instanceof ZipInputStream zip)) {
            return new String(folder.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
        List<String> names = new ArrayList<>();
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            names.add(entry.getName());
        }
        return Collections.unmodifiableList(names);
    }
}
