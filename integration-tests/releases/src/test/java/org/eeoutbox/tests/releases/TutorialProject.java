package org.eeoutbox.tests.releases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.eeoutbox.tests.quickstart.GettingStarted;

/** The project that a reader of docs/guide/01-getting-started.md creates, without its tests. */
final class TutorialProject {

    private TutorialProject() {}

    /** Writes the project into a new folder below {@code parent}, and returns that folder. */
    static Path create(Path parent, UnaryOperator<String> editPom) throws IOException {
        Path project = Files.createTempDirectory(parent, "shop");
        for (Map.Entry<String, String> file : GettingStarted.files().entrySet()) {
            if (file.getKey().startsWith("src/test/")) {
                continue;
            }
            Path path = project.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, path.endsWith("pom.xml") ? editPom.apply(file.getValue()) : file.getValue());
        }
        return project;
    }
}
