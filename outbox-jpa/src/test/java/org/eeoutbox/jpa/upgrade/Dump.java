package org.eeoutbox.jpa.upgrade;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One recording of a release, which has a file for each database.
 *
 * @param subject such as {@code tenants}; empty for what the store and the operations wrote
 * @param schemaVersion the version of the tables to fill, which is at most the release's
 */
record Dump(Release release, String subject, int schemaVersion) {

    Dump(Release release, String subject) {
        this(release, subject, release.schemaVersion);
    }

    /** Every recording that is among the resources. */
    static List<Dump> recorded() throws IOException, URISyntaxException {
        List<Dump> dumps = new ArrayList<>();
        for (Release release : Release.values()) {
            Path folder = Path.of(
                    Dump.class.getResource("/released/" + release.commit).toURI());
            try (Stream<Path> files = Files.list(folder)) {
                files.map(file -> file.getFileName().toString())
                        .filter(name -> name.startsWith("h2") && name.endsWith(".sql"))
                        .sorted()
                        .forEach(name -> dumps.add(new Dump(release, name.replaceAll("^h2-?|\\.sql$", ""))));
            }
        }
        return dumps;
    }

    /** The resource's path, without its extension. */
    String path(String database) {
        return "/released/" + release.commit + "/" + database + (subject.isEmpty() ? "" : "-" + subject);
    }
}
