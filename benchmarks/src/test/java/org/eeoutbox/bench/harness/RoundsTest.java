package org.eeoutbox.bench.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RoundsTest {

    @Test
    void theOrderAlternatesAndResultsStayWithTheirSide() throws Exception {
        AtomicInteger turn = new AtomicInteger();

        assertThat(Rounds.paired(3, () -> "a" + turn.incrementAndGet(), () -> "b" + turn.incrementAndGet()))
                .containsExactly(
                        new Rounds.Pair<>("a1", "b2"), new Rounds.Pair<>("a4", "b3"), new Rounds.Pair<>("a5", "b6"));
    }
}
