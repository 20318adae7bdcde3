package org.eeoutbox.bench.suite.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import org.eeoutbox.bench.harness.Processors;
import org.eeoutbox.bench.harness.Table;
import org.eeoutbox.bench.suite.drain.Drain;
import org.junit.jupiter.api.Test;

class TargetTest {

    @Test
    void onlyTheConsumersOfTheSelectedRatiosAreMeasured() {
        assertThat(variants("batches")).containsExactly(Variant.LOCAL, Variant.BATCHED);
        assertThat(variants("heap", "kafka", "first-minute")).isEmpty();
        assertThat(variants("targets")).containsExactlyElementsOf(EnumSet.complementOf(EnumSet.of(Variant.BASELINE)));
    }

    @Test
    void localAndKafkaConsumersAreMeasuredOnTheDefaultsAndOnThePeersThreads() {
        assertThat(variants("defaults", "local"))
                .containsExactly(
                        Variant.MODULITH,
                        Variant.LOCAL_DEFAULTS,
                        Variant.LOCAL,
                        Variant.KAFKA_DEFAULTS,
                        Variant.KAFKA_LIKE_LOCAL);
    }

    @Test
    void namastackIsComparedWithEqualAndWithUnequalWork() {
        assertThat(Target.selectedBy(List.of("namastack")))
                .map(target -> List.of(target.subject(), target.baseline()))
                .containsExactly(
                        List.of(Variant.LOCAL, Variant.NAMASTACK_WITH_INBOX),
                        List.of(Variant.WITHOUT_INBOX, Variant.NAMASTACK),
                        List.of(Variant.LOCAL, Variant.NAMASTACK),
                        List.of(Variant.LOCAL_DEFAULTS, Variant.NAMASTACK_WITH_INBOX));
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

    @Test
    void theBaselineIsComparedByCpuTimeAndTheFirstMinuteByThroughput() {
        Table table = new Table("", "");
        table.add(Variant.LOCAL.row(), Drain.RATE, 1_000);
        table.add(Variant.LOCAL.row(), Processors.RELAY, 400);
        table.add(Variant.BASELINE.row(), Processors.RELAY, 500);
        table.add(Variant.MODULITH.row(), Drain.RATE, 500);

        assertThat(Target.CPU.markdown(table)).endsWith("| 0.80 (0.80–0.80) | at most 0.9 | met |");
        assertThat(Target.FIRST_MINUTE.markdown(table)).endsWith("| 2.00 (2.00–2.00) | at least 2.2 | missed |");
    }

    private static List<Variant> variants(String... tables) {
        return Target.variants(Target.selectedBy(List.of(tables)));
    }

    private static Target only(String table) {
        return Target.selectedBy(List.of(table)).get(0);
    }
}
