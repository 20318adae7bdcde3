package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The core jars of earlier releases. Not for the default tier, since building them needs the git history. */
@NullMarked
public final class ReleasedJars {

    private ReleasedJars() {}

    /** Returns the jar of {@code api}, {@code jpa} or {@code ejb-relay}, and builds the release unless it is cached. */
    public static Path of(String commit, String module) throws IOException {
        Path jar = MySql.cache().resolve(Path.of("ee-outbox", "releases", commit, "outbox-" + module + ".jar"));
        if (Files.notExists(jar)) {
            String script =
                    Checkout.root().resolve("compatibility/build-release").toString();
            String repository = "-Dmaven.repo.local=" + Maven.ofThisBuild().repository();
            Command.run(Files.createDirectories(Path.of("target")), List.of(script, commit, repository));
        }
        return jar;
    }
}
