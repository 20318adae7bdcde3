package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SamplesTest {
    @Test
    void gettingStartedShowsEveryFileOfTheQuickstart() throws IOException {
        Map<String, String> compiled = new TreeMap<>();
        Path root = GettingStarted.QUICKSTART;
        try (Stream<Path> sources = Files.walk(root.resolve("src"))) {
            for (Path file : sources.filter(Files::isRegularFile).toList()) {
                compiled.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        // The page adds the test kit in a later step.
        String kit = GettingStarted.testKit().indent(4);
        String pom = Files.readString(root.resolve("pom.xml"));
        assertThat(pom).contains(kit);
        compiled.put("pom.xml", pom.replace(kit, ""));

        assertThat(GettingStarted.files()).containsExactlyInAnyOrderEntriesOf(compiled);
    }

    @Test
    void theReadmeQuotesGettingStarted() throws IOException {
        String readme = Files.readString(GettingStarted.CHECKOUT.resolve("README.md"));
        String page = GettingStarted.page();

        assertThat(GettingStarted.blocks(readme, "java", "xml", "properties"))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(page).containsIgnoringWhitespaces(block.split("\n\n", -1)));
    }
}
