package org.eeoutbox.bench.suite.compare;

import static org.assertj.core.api.Assertions.assertThat;

import org.eeoutbox.bench.contenders.Lab;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CompareTest {

    @Test
    void runsEverythingByDefault() {
        Compare compare = parse();

        assertThat(compare.plan()).isEqualTo(Plan.full(3));
        assertThat(compare.contenders()).isEqualTo(Lab.NAMES);
        assertThat(compare.tables()).containsExactly(Kind.values());
    }

    @Test
    void runsLessWhenItIsToBeQuick() {
        Compare compare = parse("--quick");

        assertThat(compare.plan()).isEqualTo(Plan.quick(2));
        assertThat(compare.contenders()).isEqualTo(Lab.QUICK_NAMES);
        assertThat(compare.tables()).isEqualTo(Kind.QUICK);
    }

    @Test
    void runsWhatIsChosenInItsOwnOrder() {
        Compare compare = parse("--quick", "--rounds", "5", "--only", "outbox,hand-delete", "--tables", "rest,drain");

        assertThat(compare.plan().rounds()).isEqualTo(5);
        assertThat(compare.contenders()).containsExactly("outbox", "hand-delete");
        assertThat(compare.tables()).containsExactly(Kind.drain, Kind.rest);
    }

    private static Compare parse(String... arguments) {
        Compare compare = new Compare();
        new CommandLine(compare).parseArgs(arguments);
        return compare;
    }
}
