package org.eeoutbox.testing.internal;

import io.smallrye.config.PropertiesConfigSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eeoutbox.internal.config.PropertiesRepairs;

/**
 * Finds files such as {@code microprofile-config-test.properties} that SmallRye has missed. It reads a profile's file only
 * beside a {@code microprofile-config.properties}, which the tests' resources usually lack.
 */
final class ProfileFiles {
    private static final String NAME = "META-INF/microprofile-config";

    private ProfileFiles() {}

    /** The sources override the files that {@code config} has. */
    static List<ConfigSource> missingFrom(Config config) {
        int ordinal = ConfigSource.DEFAULT_ORDINAL;
        for (ConfigSource source : config.getConfigSources()) {
            if (String.valueOf(source.getName()).contains(NAME)) {
                ordinal = Math.max(ordinal, source.getOrdinal());
            }
        }
        List<ConfigSource> sources = new ArrayList<>();
        try {
            for (URL file : withoutBaseFile(config)) {
                sources.add(new PropertiesConfigSource(file, ++ordinal));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sources;
    }

    /** {@link PropertiesRepairs} runs before the configuration exists, and so does not see the profile that the kit sets. */
    static List<ConfigSource> repairs(Config config) {
        return PropertiesRepairs.ofProfiles(
                Thread.currentThread().getContextClassLoader(),
                config.getOptionalValue(Config.PROFILE, String.class).orElse(""));
    }

    /** The base files, and those of the active profiles. */
    static List<URL> all(Config config) {
        Stream<String> profiles = config.getOptionalValues(Config.PROFILE, String.class).orElse(List.of()).stream();
        return Stream.concat(Stream.of(NAME), profiles.map(profile -> NAME + "-" + profile))
                .flatMap(name -> Thread.currentThread().getContextClassLoader().resources(name + ".properties"))
                .toList();
    }

    /** The file that takes precedence comes last. */
    private static List<URL> withoutBaseFile(Config config) throws IOException {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        List<String> folders = loader.resources(NAME + ".properties")
                .map(ProfileFiles::folderOf)
                .toList();
        List<URL> files = new ArrayList<>();
        for (String profile :
                config.getOptionalValues(Config.PROFILE, String.class).orElse(List.of())) {
            List<URL> found = Collections.list(loader.getResources(NAME + "-" + profile + ".properties"));
            Collections.reverse(found);
            files.addAll(found);
        }
        files.removeIf(file -> folders.contains(folderOf(file)));
        return files;
    }

    private static String folderOf(URL file) {
        return file.toString().replaceFirst("[^/]+$", "");
    }
}
