package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.Markdown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's recipes and this module's README show the code that is tested here. */
class RecipePagesTest {

    private static final Path MANUAL = Path.of("../../docs/topics/recipes.md");
    private static final Path README = Path.of("README.md");
    private static final Path SOURCES = Path.of("src/main/java/org/eeoutbox/examples/recipes");
    private static final Path CONFIG = Path.of("src/main/resources/META-INF/microprofile-config.properties");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ../../docs/topics/recipes.md | PaymentWebhook PaymentReceived Receipts ReportDue DailyReport DeadLetters InvalidRecords FileArchive
            README.md             | Refunds
            """)
    void aPageShowsItsClassesWithTheirImports(Path page, String classes) throws IOException {
        assertThat(blocks(page).stream().filter(block -> block.startsWith("import ")))
                .zipSatisfy(
                        List.of(classes.split(" ", -1)),
                        (block, name) -> assertThat(SOURCES.resolve(name + ".java"))
                                .content()
                                .isEqualTo("package org.eeoutbox.examples.recipes;\n\n" + block));
    }

    @Test
    void theClassesCanBeCopiedIntoAProjectWithoutJSpecify() throws IOException {
        try (var files = Files.list(SOURCES)) {
            assertThat(files.filter(file -> !file.endsWith("package-info.java")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("jspecify"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            main | IdempotentRequests | new StoredResponse
            main | Reservations       | isLastAttempt
            main | OrderStates        | REQUIRES_NEW
            test | DailyReportTest    | containsExactly
            """)
    void anExcerptIsPartOfItsFile(String sources, String name, String text) throws IOException {
        assertThat(Path.of("src", sources, "java/org/eeoutbox/examples/recipes", name + ".java"))
                .content()
                .containsIgnoringWhitespaces(block(MANUAL, text));
    }

    @Test
    void theWebhookIsTestedWithTheSettingsAndTheLibraryOfItsPage() throws IOException {
        assertThat(CONFIG).content().contains(readme("outbox.consumer.shipments"));
        assertThat(Path.of("pom.xml")).content().containsIgnoringWhitespaces(readme("<dependency>"));
    }

    @Test
    void theLastAttemptIsTestedWithTheSettingsOfItsPage() throws IOException {
        assertThat(CONFIG).content().contains(block(MANUAL, "outbox.consumer.confirmations"));
    }

    /** The README's only block that contains a text. */
    static String readme(String text) throws IOException {
        return block(README, text);
    }

    private static String block(Path page, String text) throws IOException {
        List<String> found =
                blocks(page).stream().filter(block -> block.contains(text)).toList();
        assertThat(found).as("the blocks of %s with '%s'", page, text).hasSize(1);
        return found.get(0);
    }

    private static List<String> blocks(Path page) {
        return Markdown.read(page).code();
    }
}
