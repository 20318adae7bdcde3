package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LayoutTest {

    @Test
    void connectorsKnowNeitherTheRelayNorTheStore() throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(GettingStarted.CHECKOUT.resolve("connectors"))) {
            sources = files.filter(file -> file.toString().matches(".*/src/main/java/.*[.]java"))
                    .toList();
        }
        assertThat(sources)
                .isNotEmpty()
                .allSatisfy(source ->
                        assertThat(source).content().doesNotContain("org.eeoutbox.relay.", "org.eeoutbox.jpa."));
    }
}
