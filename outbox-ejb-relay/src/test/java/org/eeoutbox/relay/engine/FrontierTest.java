package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrontierTest {

    private static final ShardId LEADER = new ShardId("orders", 0);
    private static final ShardId OTHER = new ShardId("orders", 1);

    private final Frontier frontier = new Frontier();

    private void claimed(ShardId shard, long last, int spacing, long now) {
        frontier.advance(shard, last - 99L * spacing, last, 100, now);
    }

    @ParameterizedTest
    @CsvSource({
        "8, 1600, false",
        "8, 1601, true",
        "8, 12800, true",
        "8, 12801, false",
        "256, 12800, false",
        "256, 51201, true",
        "8, -5000, false"
    })
    void aLeadCountsInTheShardsOwnClaims(int spacing, long lead, boolean ahead) {
        claimed(OTHER, 1_000_000, 8, 0);
        claimed(LEADER, 1_000_000 + lead, spacing, 0);

        assertThat(frontier.isAhead(LEADER, 100, 0)).isEqualTo(ahead);
    }

    @Test
    void aShardThatHasNotMovedLatelyHoldsNoOtherBack() {
        claimed(OTHER, 10_000, 8, 5_000_000_000L);
        claimed(LEADER, 15_000, 8, 7_000_000_000L);

        assertThat(frontier.isAhead(LEADER, 100, 7_000_000_000L)).isTrue();
        assertThat(frontier.isAhead(LEADER, 100, 7_000_000_001L)).isFalse();
    }

    @Test
    void aClaimWithoutASpanSaysNothing() {
        claimed(OTHER, 10_000, 8, 0);
        claimed(LEADER, 15_000, 8, 0);

        frontier.advance(OTHER, 10_001, 10_001, 1, 0);

        assertThat(frontier.isAhead(LEADER, 100, 0)).isFalse();
    }
}
