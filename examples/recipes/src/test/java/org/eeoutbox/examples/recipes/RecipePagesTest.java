package org.eeoutbox.examples.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages show whole files, so that they can be pasted. */
class RecipePagesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            recipes.md                 | PaymentWebhook PaymentReceived Receipts DeadLetters InvalidRecords FileArchive
            recipes/recurring-event.md | ReportDue DailyReport
            recipes/idempotency-key.md | Refunds IdempotentRequests StoredResponse
            recipes/last-attempt.md    | OrderConfirmed Reservations OrderStates
            recipes/webhook.md         | OrderShipped ShipmentWebhook WebhookHolds WebhookHold
            """)
    void aPageShowsItsClassesWithTheirImports(String page, String classes) throws IOException {
        assertThat(blocks(page, "java").stream().filter(block -> block.startsWith("import ")))
                .zipSatisfy(
                        List.of(classes.split(" ", -1)),
                        (block, name) -> assertThat(
                                        Path.of("src/main/java/org/eeoutbox/examples/recipes", name + ".java"))
                                .content()
                                .isEqualTo("package org.eeoutbox.examples.recipes;\n\n" + block)
                                .doesNotContain("jspecify"));
    }

    @Test
    void theWebhookIsTestedWithTheSettingsAndTheLibraryOfItsPage() throws IOException {
        assertThat(Path.of("src/main/resources/META-INF/microprofile-config.properties"))
                .content()
                .contains(blocks("recipes/webhook.md", "properties").get(0));
        assertThat(Path.of("pom.xml"))
                .content()
                .containsIgnoringWhitespaces(blocks("recipes/webhook.md", "xml").get(0));
    }

    @Test
    void theLastAttemptIsTestedWithTheSettingsOfItsPage() throws IOException {
        assertThat(Path.of("src/main/resources/META-INF/microprofile-config.properties"))
                .content()
                .contains(blocks("recipes/last-attempt.md", "properties").get(0));
    }

    @Test
    void theRecurringEventsPageQuotesItsTest() throws IOException {
        assertThat(Path.of("src/test/java/org/eeoutbox/examples/recipes/DailyReportTest.java"))
                .content()
                .containsIgnoringWhitespaces(
                        blocks("recipes/recurring-event.md", "java").get(2));
    }

    static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```")
                .matcher(Files.readString(Path.of("../../docs", page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
