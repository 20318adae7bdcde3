package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs the tests of the last release's guide, unchanged and with its settings, with today's test kit. */
class ReleasedGuideTest {
    private static final Path SOURCES = Guide.CHECKOUT.resolve("compatibility/apps/release-14/guide/src");

    /** Where the guide's contract test looks. */
    private static final Path CONTRACT = Path.of("outbox-contract.json");

    @Test
    void itsTestsPass() throws IOException {
        Project project = new Project()
                .properties(
                        Files.readString(SOURCES.resolve("main/resources/META-INF/microprofile-config.properties")));
        sourcesIn("main").forEach(project::java);
        assertThat(sourcesIn("test")).hasSize(4);
        sourcesIn("test").forEach(project::test);
        Files.copy(SOURCES.resolveSibling(CONTRACT), CONTRACT, StandardCopyOption.REPLACE_EXISTING);
        try {
            project.runTests();
        } finally {
            Files.delete(CONTRACT);
        }
    }

    private static List<String> sourcesIn(String folder) throws IOException {
        try (Stream<Path> files = Files.list(SOURCES.resolve(folder + "/java/shop"))) {
            return files.map(file -> Guide.read(file.toString())).toList();
        }
    }
}
