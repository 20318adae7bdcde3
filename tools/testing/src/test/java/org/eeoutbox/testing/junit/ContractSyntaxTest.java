package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract files as merges and editors leave them. */
@NullMarked
@Tag("smoke")
@OutboxTest(beans = Releases.First.class)
class ContractSyntaxTest {
    private static final Object PLACED = new Releases.First.Placed("42", BigDecimal.TEN);
    private static final String VALID = """
            {
                "published": [],
                "consumers": [],
                "groups": {},
                "destinations": {}
            }
            """;

    /** Each file with its report. */
    private static final Map<String, String> AMBIGUOUS = Map.of(
            VALID.replace("\"groups\"", "\"revision\": \"2\", \"groups\""),
            "Line 4 needs a number for 'revision'.",
            VALID.replace("\"groups\"", "\"published\": [],\n\"groups\""),
            "Line 4 repeats the key 'published' of line 2.",
            VALID.replace("\"groups\": {", "\"groups\": {\"a\": [],\n\"a\": []").replace("\n", "\r\n"),
            "Line 5 repeats the key 'a' of line 4.",
            VALID + "\n" + VALID,
            "Line 8 has text after the end of the contract.",
            VALID + ">>>>>>> main\n",
            "Line 7 has text after the end of the contract.");

    @Test
    void aBadMergeFailsWithItsLineAndIsNotOverwritten(TestOutbox outbox, @TempDir Path folder) throws IOException {
        Map<String, String> damaged = new HashMap<>(AMBIGUOUS);
        damaged.put(
                VALID.replace("\"consumers\": [", "\"consumers\": [{\"name\": null}"),
                "Line 3 needs a string for 'name'.");
        damaged.put(VALID.substring(0, VALID.indexOf(']')), "Line 2 is not valid JSON");
        damaged.put(VALID.replace("    \"groups", "<<<<<<< HEAD\n\"groups"), "Line 4 is not valid JSON");
        for (Map.Entry<String, String> each : damaged.entrySet()) {
            Path file = Files.writeString(folder.resolve("contract.json"), each.getKey());

            assertThatThrownBy(() -> outbox.assertContract(file, PLACED))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining(each.getValue());
            assertThatThrownBy(() -> ContractTest.update(outbox, file, PLACED)).hasMessageContaining(each.getValue());
            assertThat(file).hasContent(each.getKey());
        }
    }

    @Test
    void anotherEncodingIsNamed(TestOutbox outbox, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("contract.json"), VALID, StandardCharsets.UTF_16);
        assertThatThrownBy(() -> outbox.assertContract(file, PLACED)).hasMessageContaining("Save it as UTF-8");

        Files.writeString(file, "\uFEFF" + VALID + " \r\n");
        outbox.assertContract(file, PLACED);
    }
}
