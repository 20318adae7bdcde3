package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.spi.AesGcmProtector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("smoke")
class RepairPayloadTest {

    private static final String TEXT = "{\"a\": \"é 漢 🎉\",\r\n \"n\": 1.10}\r\n";
    private static final byte[] JSON = TEXT.getBytes(UTF_8);
    private static final AesGcmProtector KEYS = AesGcmProtector.withKeys("k1:" + "A".repeat(32));
    private static final EventContent ENCRYPTED =
            new EventContent(AesGcmProtector.CONTENT_TYPE, KEYS.protect(JSON), null);

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void everyMarkedEncodingBecomesUtf8(String name) {
        Charset charset = Charset.forName(name);
        assertThat(forType("application/vnd.acme+json; charset=UTF-8").from(("\uFEFF" + TEXT).getBytes(charset)))
                .isEqualTo(JSON);
    }

    @Test
    void aFileWithoutAMarkIsUtf8() {
        assertThat(forType("application/json").from(JSON)).isEqualTo(JSON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void anotherEncodingWithoutAMarkIsRefused(String name) {
        for (String text : List.of(TEXT, "[1]")) {
            assertThatThrownBy(() -> forType("application/json").from(text.getBytes(Charset.forName(name))))
                    .isInstanceOf(OutboxPayloadException.class)
                    .hasMessageContainingAll("byte order mark", "Save it as UTF-8");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"s3cret\":",
                "{\"s3cret\":1",
                "[",
                "{'s3cret':1}",
                "[1,]",
                "{} {}",
                "{} x",
                "1 2",
                "\"a\":1",
                " \n",
                "\uFEFF",
                "s3cret"
            })
    void brokenJsonIsRefusedWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> forType("application/json").from(text.getBytes(UTF_8)))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContainingAll("not valid JSON", "--raw")
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "null\n", "\"text\""})
    void aScalarIsJsonToo(String text) {
        assertThat(forType("application/json").from(text.getBytes(UTF_8)))
                .asString(UTF_8)
                .isEqualTo(text);
    }

    @Test
    void aCodePageIsNotGuessed() {
        byte[] latin = "[\"é\"]".getBytes(ISO_8859_1);
        assertThatThrownBy(() -> forType("application/json").from(latin)).hasMessageContaining("Save it as UTF-8");
        assertThat(forType("application/json;charset=ISO-8859-1").from(latin)).isEqualTo(latin);
    }

    /** Parsson stops after 15 million characters unless it is configured. */
    @Test
    void sixteenMegabytesAreValidatedToTheirEnd() {
        String open = "[" + "{\"a\":1},".repeat(2_000_000);
        byte[] valid = (open + "1]").getBytes(UTF_8);

        assertThat(Arrays.mismatch(forType("application/json").from(valid), valid))
                .isEqualTo(-1);
        assertThatThrownBy(() -> forType("application/json").from((open + "]").getBytes(UTF_8)))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContaining("not valid JSON");
    }

    @Test
    void deepNestingIsRefused() {
        assertThatThrownBy(() ->
                        forType("application/json").from("[".repeat(100_000).getBytes(UTF_8)))
                .hasMessageContaining("500 levels");
    }

    @Test
    void plainJsonIsRefusedForTheTypeOfAnotherProtector() {
        assertThatThrownBy(() -> forType("application/jose").from(JSON)).hasMessageContaining("application/jose");
        assertThat(forType("text/plain").from(JSON)).isEqualTo(JSON);
    }

    @Test
    void anEncryptedFileIsNotEncryptedTwice() {
        byte[] file = KEYS.protect(JSON);
        assertThat(new RepairPayload(ENCRYPTED, null, false, Optional::empty).from(file))
                .isEqualTo(file);
        assertThat(new RepairPayload(ENCRYPTED, null, false, () -> Optional.of(KEYS)).from(file))
                .isEqualTo(file);
    }

    @Test
    void textThatBeginsLikeAnEnvelopeIsEncryptedEvenIfRaw() {
        byte[] file = ("\"" + "a".repeat(100) + "\"").getBytes(UTF_8);
        assertThat(KEYS.reveal(new RepairPayload(ENCRYPTED, null, true, () -> Optional.of(KEYS)).from(file)))
                .isEqualTo(file);
    }

    @Test
    void anotherApplicationsKeysAreRefused() {
        Optional<AesGcmProtector> other = Optional.of(AesGcmProtector.withKeys("k1:" + "B".repeat(32)));
        assertThatThrownBy(() -> new RepairPayload(ENCRYPTED, null, false, () -> other).from(JSON))
                .hasMessageContaining("do not decrypt");
    }

    @Test
    void aNewContentTypeDoesNotRemoveEncryptionByAccident() {
        assertThatThrownBy(() -> new RepairPayload(ENCRYPTED, "application/json", false, Optional::empty).from(JSON))
                .hasMessageContaining("clear text");
    }

    private static RepairPayload forType(String type) {
        return new RepairPayload(new EventContent(type, null, null), null, false, Optional::empty);
    }
}
