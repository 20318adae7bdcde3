package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LayoutTest {

    @Test
    void connectorsKnowNeitherTheRelayNorTheStore() throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Guide.CHECKOUT.resolve("connectors"))) {
            sources = files.filter(file -> file.toString().matches(".*/src/main/java/.*[.]java"))
                    .toList();
        }
        assertThat(sources)
                .isNotEmpty()
                .allSatisfy(source ->
                        assertThat(source).content().doesNotContain("org.eeoutbox.relay.", "org.eeoutbox.jpa."));
    }

    /** Otherwise a module cannot be built alone after {@code mvn install}. */
    @Test
    void everyModuleThatAnotherNeedsIsInstalled() throws IOException {
        List<String> poms = poms(Guide.CHECKOUT.resolve("pom.xml"));
        List<String> notInstalled = poms.stream()
                .filter(pom -> pom.contains("<maven.install.skip>true"))
                .flatMap(pom -> pom.lines().filter(line -> line.startsWith("  <artifactId>")))
                .toList();

        assertThat(notInstalled)
                .isNotEmpty()
                .noneMatch(module -> poms.stream().anyMatch(pom -> pom.contains("    " + module)));
    }

    private static List<String> poms(Path file) throws IOException {
        String pom = Files.readString(file);
        List<String> poms = new ArrayList<>(List.of(pom));
        Matcher child = Pattern.compile("<module>(.*)</module>").matcher(pom);
        while (child.find()) {
            Path module = file.resolveSibling(child.group(1));
            poms.addAll(poms(Files.isDirectory(module) ? module.resolve("pom.xml") : module));
        }
        return poms;
    }
}
