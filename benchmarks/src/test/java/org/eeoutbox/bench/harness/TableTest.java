package org.eeoutbox.bench.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableTest {

    private final Table table = new Table("How fast", "contender");

    @Test
    void pairsSumsOfColumnsByRound() {
        Table cpu = new Table("CPU", "contender");
        // The second round ran on a machine half as fast, and the third lacks a figure.
        for (int slowdown = 1; slowdown <= 2; slowdown++) {
            cpu.add("outbox", "database", 16 * slowdown);
            cpu.add("outbox", "relay", 8 * slowdown);
            cpu.add("hand-read", "database", 3 * slowdown);
            cpu.add("hand-read", "relay", 5 * slowdown);
        }
        cpu.add("outbox", "database", 1_000);

        assertThat(cpu.ratioOfSums("outbox", "hand-read", List.of("database", "relay")))
                .hasValue(3);
        assertThat(cpu.ratioOfSums("outbox", "debezium", List.of("database", "relay")))
                .isEmpty();
    }

    @Test
    void comparesWhatWasMeasuredInTheSameRound() {
        add("a", 10, 100, 90);
        add("b", 5, 10, 45);

        assertThat(table.ratio("a", "b", "rate")).hasValue(2);
        assertThat(table.ratio("a", "c", "rate")).isEmpty();
    }

    @Test
    void takesTheMiddleOfAnEvenNumberOfRounds() {
        add("a", 4, 1, 2, 100);

        assertThat(table.median("a", "rate")).hasValue(3);
    }

    @Test
    void showsMediansAndTheirSpread() {
        add("a", 1_000, 3_000, 2_000);
        table.add("b", "other", 1.234);
        table.add("c", "other", 0);
        table.add("c", "other", 0);

        assertThat(table.markdown()).isEqualTo("""
            How fast

            | contender | rate | other |
            |---|---|---|
            | a | 2,000 (1,000–3,000) |  |
            | b |  | 1.23 |
            | c |  | 0 |
            """);
    }

    private void add(String row, double... figures) {
        for (double figure : figures) {
            table.add(row, "rate", figure);
        }
    }
}
