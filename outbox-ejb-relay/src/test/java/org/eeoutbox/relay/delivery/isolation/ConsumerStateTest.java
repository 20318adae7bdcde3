package org.eeoutbox.relay.delivery.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerStateTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # signal    | from HEALTHY, WATCHED, DIVERTED and OPEN
            SLOWDOWN       | DIVERTED DIVERTED DIVERTED OPEN
            RETRY_SLOWDOWN | WATCHED  WATCHED  DIVERTED OPEN
            OUTAGE      | OPEN     OPEN     OPEN     OPEN
            RECOVERY    | HEALTHY  WATCHED  WATCHED  WATCHED
            IDLE        | HEALTHY  HEALTHY  HEALTHY  OPEN
            """)
    void transitions(ConsumerState.Signal signal, String next) {
        assertThat(Stream.of(ConsumerState.values())
                        .map(state -> state.after(signal).name()))
                .containsExactly(next.split(" +", -1));
    }
}
