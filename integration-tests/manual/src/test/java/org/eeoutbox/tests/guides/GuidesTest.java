package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds the manual to its index: guides are short, begin with code, and show examples. */
class GuidesTest {

    private static final Path DOCS = Guide.CHECKOUT.resolve("docs");

    static Stream<String> guides() throws IOException {
        String index = Files.readString(DOCS.resolve("README.md"));
        return pagesIn(index.substring(index.indexOf("## Guides"), index.indexOf("## Reference")));
    }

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

    @Test
    void theReadmeHasAtMost800Words() throws IOException {
        assertThat(words(Files.readString(Guide.CHECKOUT.resolve("README.md")))).isLessThanOrEqualTo(800);
    }

    @ParameterizedTest
    @MethodSource("guides")
    void aGuideIsShortAndBeginsWithCode(String guide) throws IOException {
        String page = Files.readString(DOCS.resolve(guide));

        assertThat(words(page)).isLessThanOrEqualTo(1_500);
        assertThat(words(page.substring(0, page.indexOf("```")))).isLessThanOrEqualTo(200);
    }

    @ParameterizedTest
    @MethodSource("guides")
    void aGuideHasABlockOfCodeOrOutputPer150Words(String guide) throws IOException {
        String page = Files.readString(DOCS.resolve(guide));
        long blocks = Pattern.compile("(?m)^ *```").matcher(page).results().count() / 2;

        assertThat(words(page) / (double) blocks)
                .as("words per block in %s; show an example, or move a rare case to the reference", guide)
                .isLessThanOrEqualTo(150);
    }

    private static int words(String text) {
        return text.strip().split("\\s+", -1).length;
    }
}
