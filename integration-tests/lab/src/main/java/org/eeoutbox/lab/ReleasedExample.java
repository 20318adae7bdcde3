package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * An example in compatibility/apps. If a release has changed at most its properties file, only that file is recorded, and the
 * rest is that of the last release for which the example is complete.
 *
 * @param files a WAR without libraries, or the folder of a project
 * @param properties the text that replaces its properties file
 */
@NullMarked
public record ReleasedExample(Path files, Optional<String> properties) {
    private static final String RELEASE = "release-";

    /** Takes a folder such as {@code release-9}, and a name such as {@code shop.war} or {@code quarkus}. */
    public static ReleasedExample of(String release, String name) throws IOException {
        Path apps = Checkout.root().resolve("compatibility/apps");
        Path own = apps.resolve(release).resolve(name);
        if (Files.exists(own)) {
            return new ReleasedExample(own, Optional.empty());
        }
        String properties = Files.readString(own.resolveSibling(name.replace(".war", "") + ".properties"));
        for (int earlier = Integer.parseInt(release.substring(RELEASE.length())) - 1; earlier > 0; earlier--) {
            Path complete = apps.resolve(RELEASE + earlier).resolve(name);
            if (Files.exists(complete)) {
                return new ReleasedExample(complete, Optional.of(properties));
            }
        }
        throw new IllegalArgumentException("No release before " + release + " has " + name);
    }
}
