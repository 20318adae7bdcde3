package org.eeoutbox.bench.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CpuTimesTest {

    @Test
    void aStarvedCompilerCountsWithItsTimeInTheRunQueue() {
        assertThat(CpuTimes.parse("80 900 7\n", true)).isEqualTo(980);
        assertThat(CpuTimes.parse("80 900 7\n", false)).isEqualTo(80);
    }
}
