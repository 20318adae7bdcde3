package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.eeoutbox.cli.PastedCommand;
import org.eeoutbox.console.Client.Reply;
import org.eeoutbox.spi.AesGcmProtector;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
@Tag("smoke")
class EncryptedRepairTest extends EmbeddedConsole {

    private static final String ORIGINAL = "019aa000-0000-7000-8000-000000000001";
    private static final String KEYS = "a:" + "A".repeat(32);
    private static final Map<String, String> ENVIRONMENT =
            Map.of("OUTBOX_URL", "jdbc:h2:mem:console", "OUTBOX_USER", "sa", "OUTBOX_PAYLOAD_KEYS", KEYS);

    private final AesGcmProtector keys = AesGcmProtector.withKeys(KEYS);
    private final byte[] ciphertext = keys.protect(Tables.PAYLOAD.getBytes(UTF_8));

    @BeforeEach
    void encrypt() {
        for (String table : List.of("outbox_quarantine", "outbox_published")) {
            TABLES.sql(
                    "UPDATE " + table + " SET content_type = ?, payload = ?", AesGcmProtector.CONTENT_TYPE, ciphertext);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "another producer's id", ORIGINAL})
    void thePagesCommandsRepairAndRepublishIt(String parkedId, @TempDir Path directory) throws IOException {
        if (!parkedId.isEmpty()) {
            TABLES.park("orders@billing", parkedId);
        }
        String reason = "-Ann's \"fix\" of <b> for $5";
        Reply page = OPERATOR.submit(OPERATOR.get("repair?id=" + Tables.POISON), Map.of("reason", reason));
        assertThat(page.html().select("textarea[name=payload]")).isEmpty();
        String name = "event-" + (parkedId.equals(ORIGINAL) ? ORIGINAL : Tables.POISON) + ".json";
        Path file = directory.resolve(name);
        List<String> commands = page.html().select("ol pre").eachText().stream()
                .map(command -> command.replace(name, "'" + file + "'"))
                .toList();
        assertThat(commands).hasSize(4);

        PastedCommand.run(commands.get(0), ENVIRONMENT, directory);
        assertThat(file).hasContent(Tables.PAYLOAD);
        Files.writeString(file, "[1]");
        PastedCommand.run(commands.get(1), ENVIRONMENT, directory);
        assertThat(TABLES.poison().payload()).contains(ciphertext);
        PastedCommand.run(commands.get(2), ENVIRONMENT, directory);
        PastedCommand.run(commands.get(3), ENVIRONMENT, directory);

        assertThat(keys.reveal(TABLES.poison().payload().orElseThrow()))
                .asString(UTF_8)
                .isEqualTo("[1]");
        assertThat(TABLES.sql("SELECT id FROM outbox_quarantine")).isEmpty();
        assertThat(TABLES.sql("SELECT reason FROM outbox_audit WHERE action = 'repair'"))
                .containsExactly(reason);
    }

    @Test
    void theLastCommandEndsTheDelayOfAnEventThatIsStillRetried(@TempDir Path directory) throws IOException {
        TABLES.postpone("retry", "IllegalArgumentException");
        TABLES.sql(
                "UPDATE outbox_waiting SET attempts = 7, content_type = ?, payload = ? WHERE id = ?",
                AesGcmProtector.CONTENT_TYPE,
                ciphertext,
                Tables.POISON);
        Reply page = OPERATOR.submit(OPERATOR.get("repair?id=" + Tables.POISON), REASON);
        List<String> commands = page.html().select("ol pre").eachText();
        assertThat(commands).hasSize(4);

        PastedCommand.run(commands.get(3), ENVIRONMENT, directory);

        assertThat(TABLES.sql("SELECT id FROM outbox_waiting WHERE available_at <= NOW()"))
                .containsExactly(Tables.POISON.toString());
    }

    @Test
    void itsHeadersCanStillBeRepairedOnThePage() {
        Reply page = OPERATOR.submit(OPERATOR.get("repair?id=" + Tables.POISON), REASON);
        Reply diff = OPERATOR.submit(page, Map.of("headers", "{\"a\":\"b\"}"));
        OPERATOR.submit(diff, Map.of());

        assertThat(TABLES.poison().headers()).contains("{\"a\":\"b\"}");
        assertThat(TABLES.poison().payload()).contains(ciphertext);
        assertThat(diff.html().select("textarea[name=payload]")).isEmpty();
    }

    @Test
    void aPublishedEventIsOnlyExported() {
        Reply page = OPERATOR.submit(OPERATOR.get("reveal?id=" + Tables.PUBLISHED), REASON);

        assertThat(page.html().select("ol pre").eachText())
                .singleElement()
                .asString()
                .contains("--decrypt");
    }
}
