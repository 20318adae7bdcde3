package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.HexFormat;
import org.eeoutbox.operations.EventContent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("smoke")
class BinaryContentTest {

    /** All are valid UTF-8. The last is a parked Protobuf message, whose line feed a form would drop or change. */
    @ParameterizedTest
    @CsvSource({
        "application/protobuf, 2041",
        "application/avro, 4f626a01",
        "application/octet-stream, 00000000070261",
        "application/octet-stream, 0a09313233343536373839"
    })
    void aBinaryPayloadIsShownInBase64(String contentType, String hex) {
        byte[] payload = HexFormat.of().parseHex(hex);

        Content shown = Content.of(new EventContent(contentType, payload, null), true);

        assertThat(shown.encoding()).isEqualTo("base64");
        assertThat(Base64.getDecoder().decode(shown.payload())).isEqualTo(payload);
    }
}
