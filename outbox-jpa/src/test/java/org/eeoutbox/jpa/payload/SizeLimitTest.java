package org.eeoutbox.jpa.payload;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxPayloadException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeLimitTest {

    @ParameterizedTest
    @CsvSource({"1000001,x,0", "1000000,x,50000", "1000000,漢,17000", "900000,漢,60000"})
    void largeHeadersCountInBytes(int payload, String letter, int letters) {
        assertThatThrownBy(() -> check(payload, letter.repeat(letters)))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContaining("outbox.payload.max-bytes");
    }

    @ParameterizedTest
    @CsvSource({"1000000,x,39000", "1000,漢,65000"})
    void whatADefaultBrokerAcceptsPasses(int payload, String letter, int letters) {
        assertThatCode(() -> check(payload, letter.repeat(letters))).doesNotThrowAnyException();
    }

    private static void check(int payload, String header) {
        SizeLimit.check(
                OutboxMessage.about("a", "1")
                        .type("t")
                        .payload(new byte[payload])
                        .header("h", header)
                        .build(),
                1_000_000);
    }
}
