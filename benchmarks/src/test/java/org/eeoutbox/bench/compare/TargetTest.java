package org.eeoutbox.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TargetTest {

    @Test
    void onlyTheConsumersOfTheSelectedRatiosAreMeasured() {
        assertThat(variants("batches")).containsExactly(Variant.LOCAL, Variant.BATCHED);
        assertThat(variants("heap", "kafka")).isEmpty();
        assertThat(variants("targets")).containsExactly(Variant.values());
    }

    @Test
    void batchesAreComparedWithModulithIfBothAreMeasured() {
        assertThat(Target.selectedBy(List.of("local", "batches")))
                .anyMatch(target -> target.subject() == Variant.BATCHED && target.baseline() == Variant.MODULITH);
    }

    @Test
    void theMedianOfThroughputMustReachItsTarget() {
        assertThat(only("batches").markdown(List.of(2.0, 9.0, 2.9)))
                .endsWith("| 2.90 (2.00–9.00) | at least 3 | missed |");
        assertThat(only("batches").markdown(List.of(2.0, 3.0, 3.1))).endsWith("| met |");
    }

    @Test
    void theMedianOfLatencyMustNotExceedItsTarget() {
        assertThat(only("latency").markdown(List.of(1.2))).endsWith("| at most 1.1 | missed |");
        assertThat(only("latency").markdown(List.of(0.9))).endsWith("| met |");
    }

    private static List<Variant> variants(String... tables) {
        return Target.variants(Target.selectedBy(List.of(tables)));
    }

    private static Target only(String table) {
        return Target.selectedBy(List.of(table)).get(0);
    }
}
