package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the manual to its index. */
class GuidesTest {

    private static final Path DOCS = Guide.CHECKOUT.resolve("docs");

    private static Stream<String> pagesIn(String markdown) {
        return Pattern.compile("]\\(([^)#]+)").matcher(markdown).results().map(link -> link.group(1));
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        try (Stream<Path> files = Files.walk(DOCS)) {
            assertThat(pagesIn(Files.readString(DOCS.resolve("README.md"))))
                    .containsAll(files.map(file -> DOCS.relativize(file).toString())
                            .filter(file -> file.endsWith(".md") && !file.equals("README.md"))
                            .toList());
        }
    }
}
