package org.eeoutbox.bench.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpreadTest {

    @Test
    void takesTheMiddleOfAnEvenNumberOfRounds() {
        assertThat(Spread.of(List.of(4.0, 1.0, 2.0, 100.0))).isEqualTo("3.00 (1.00 to 100.00)");
    }

    @Test
    void takesTheMiddleRoundOfAnOddNumber() {
        assertThat(Spread.of(List.of(3.0, 1.0, 2.0))).isEqualTo("2.00 (1.00 to 3.00)");
    }
}
