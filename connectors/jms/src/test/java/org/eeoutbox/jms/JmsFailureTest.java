package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import java.util.Optional;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmsFailureTest {
    @ParameterizedTest
    @CsvSource({
        "[B4122]: too large,PERMANENT",
        "[C4095]: too large,PERMANENT",
        "[B4120]: queue full,DESTINATION",
        "[B4025]: broker full,DESTINATION",
        "no code,UNKNOWN"
    })
    void onlyItsOwnSizeQuarantinesAnEventAtOnce(String message, Trouble expected) {
        JmsSettings settings = new JmsSettings("orders", name -> Optional.empty(), name -> name);
        assertThat(JmsFailure.ofSend(settings, "orders", new JMSException(message))
                        .trouble())
                .isEqualTo(expected);
    }
}
