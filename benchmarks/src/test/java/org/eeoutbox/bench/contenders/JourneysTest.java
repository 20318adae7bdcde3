package org.eeoutbox.bench.contenders;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JourneysTest {

    /** Four events, one each half second; the third is late. */
    private final Journeys journeys = new Journeys(
            new long[] {1_000_000, 1_500_000, 2_000_000, 2_500_000},
            new long[] {1_001_000, 1_499_000, 2_700_000, 2_502_000});

    @Test
    void tellsHowLongEventsTook() {
        assertThat(journeys.millis(0, 4)).containsExactly(0, 1, 2, 700);
        assertThat(journeys.p99(0, 2)).isEqualTo(1);
        assertThat(journeys.p99(0, 4)).isEqualTo(700);
    }

    @Test
    void tellsHowManyLeftAndCame() {
        assertThat(journeys.commitsPerSecond(0, 3)).isEqualTo(3);
        assertThat(journeys.arrivalsPerSecond(0, 3)).isEqualTo(2);
    }
}
