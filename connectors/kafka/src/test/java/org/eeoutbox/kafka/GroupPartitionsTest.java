package org.eeoutbox.kafka;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupPartitionsTest {

    private GroupPartitions partitions = new GroupPartitions(/* classic= */ true);

    @Test
    void thereIsNoCountAroundARebalance() {
        assertThat(countAt(0, 6)).isZero();
        partitions.assigned(0);
        assertThat(countAt(29, 6)).isZero();
        assertThat(countAt(30, 6)).isEqualTo(6);

        partitions.revoked();

        assertThat(countAt(300, 6)).isZero();
    }

    @Test
    void addedPartitionsCountOnlyAfterTheNextAssignment() {
        partitions.assigned(0);
        assertThat(countAt(30, 6)).isEqualTo(6);
        assertThat(countAt(200, 12)).isEqualTo(6);

        partitions.assigned(SECONDS.toNanos(300));

        assertThat(countAt(330, 12)).isEqualTo(12);
    }

    @Test
    void withTheNewProtocolAnAddedPartitionCountsWithoutAnAssignment() {
        partitions = new GroupPartitions(/* classic= */ false);
        partitions.assigned(0);
        assertThat(countAt(30, 6)).isEqualTo(6);

        assertThat(countAt(200, 7)).isZero();
        assertThat(countAt(230, 7)).isEqualTo(7);
    }

    private int countAt(int second, int ofTopic) {
        var topics = Map.of("orders", new Survey.Topic(ScriptedMember.TOPIC, ofTopic, Map.of()));
        return partitions.after(new Survey(SECONDS.toNanos(second), topics, Set.of(), Map.of(), null));
    }
}
