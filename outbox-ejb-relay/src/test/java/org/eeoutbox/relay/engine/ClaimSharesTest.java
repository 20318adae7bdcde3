package org.eeoutbox.relay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two workers divide a budget of 1,000 bytes. */
class ClaimSharesTest {

    private final ClaimMemory memory = new ClaimMemory(16_000, 5_000);
    private final ClaimMemory.Share first = memory.newShare();
    private final ClaimMemory.Share second = memory.newShare();

    @BeforeEach
    void start() {
        first.enter();
        second.enter();
    }

    @Test
    void aReservationCountsOnlyAgainstTheOtherWorker() {
        assertThat(first.reserve(200, 4)).isEqualTo(200);

        assertThat(second.limit()).isEqualTo(600);
        assertThat(first.limit()).isEqualTo(1_000);
    }

    @Test
    void aWorkerThatLeavesReturnsItsBytesAndItsShare() {
        first.hold(900);
        first.leave();
        assertThat(second.limit()).isEqualTo(1_000);

        first.enter();
        first.hold(900);
        assertThat(second.limit()).isEqualTo(500);
    }
}
