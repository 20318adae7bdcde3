package org.eeoutbox.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordFileTest {

    @TempDir
    Path directory;

    @Test
    void aTableKeepsItsCommitUntilItsWorkloadIsMeasuredAgain() throws IOException {
        RecordFile file = RecordFile.in(directory);
        file.add(run("full", "first", 1, "drain", "hot"));
        file.add(run("full", "second", 2, "drain"));
        file.add(run("full", "third", 3, "drain"));
        file.add(run("quick", "fourth", 4, "drain"));
        file.add(run("full@1ms", "fifth", 5, "drain"));

        assertThat(file.figures().part("hot")).contains("commit first", "1.00");
        assertThat(file.figures().part("drain")).contains("commit third", "3.00");
        assertThat(file.figures().part("drain@1ms")).contains("commit fifth", "5.00");
        assertThat(file.baseline("quick").orElseThrow().headline("drain_vs_hand"))
                .hasValue(4);
        assertThat(Files.readString(file.file())).doesNotContain("second");
        assertThat(file.isNamedBy(directory.resolve("./recorded.json"))).isTrue();
        assertThat(file.isNamedBy(directory.resolve("other/recorded.json"))).isFalse();
    }

    @Test
    void aRunOfSelectedContendersLeavesTheBaseline() throws IOException {
        RecordFile file = RecordFile.in(directory);
        file.add(run("full", "first", 1, "drain"));
        Report selected = run("full", "second", 2, "drain");
        selected.setting(RecordFile.ONLY, "outbox");
        file.add(selected);

        assertThat(file.figures().part("drain")).contains("commit second");
        assertThat(file.baseline("full").orElseThrow().headline("drain_vs_hand"))
                .hasValue(1);
    }

    @Test
    void theLatenciesOfAllRatesShareATable() throws IOException {
        RecordFile file = RecordFile.in(directory);
        Report run = run("full@1ms", "first", 1);
        for (int rate : new int[] {200, 1_000}) {
            run.table("latency" + rate, "Latency", "contender").add("outbox", "p50, ms", rate / 100.0);
        }
        file.add(run);

        assertThat(file.figures().part("p50@1ms"))
                .contains("commit first", "| contender | 200/s | 1,000/s |", "| outbox | 2.00 | 10.0 |");
    }

    private static Report run(String workload, String commit, double figure, String... tables) {
        Report run = new Report();
        run.setting(RecordFile.WORKLOAD, workload);
        run.setting(Origin.COMMIT, commit);
        run.headline("drain_vs_hand", figure);
        for (String table : tables) {
            run.table(table, table, "contender").add("outbox", "events/s", figure);
        }
        return run;
    }
}
