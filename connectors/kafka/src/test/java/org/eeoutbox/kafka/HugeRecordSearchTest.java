package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.kafka.ScriptedMember.FIRST;
import static org.eeoutbox.kafka.ScriptedMember.SECOND;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code HugeRecordIT} has a real record and a real lack of memory. */
class HugeRecordSearchTest {
    private final ScriptedMember member = new ScriptedMember("topic=orders");
    private final HugeRecordSearch search = member.state.hugeRecords();

    @BeforeEach
    void failAPoll() {
        member.partitions.all().forEach(partition -> partition.positionIs(40));
        assertThat(search.toPause(Set.of())).isEmpty();
        search.pollFailed("Raise -Xmx.");
    }

    @Test
    void aPartitionThatFailsInItsTurnIsPausedUntilItsNextAttempt() {
        assertThat(search.problem()).hasValue("One of the partitions [orders-0, orders-1] is blocked. Raise -Xmx.");
        assertThat(search.toPause(Set.of())).containsExactly(SECOND);

        search.pollFailed("Raise -Xmx.");
        assertThat(search.toPause(Set.of())).containsExactly(FIRST);
        member.partitions.get(SECOND).positionIs(41);

        assertThat(search.toPause(Set.of())).containsExactly(FIRST);
        assertThat(search.problem()).hasValue("The partition orders-0 is blocked at offset 40. Raise -Xmx.");
        member.pass(60);
        assertThat(search.toPause(Set.of())).isEmpty();
        assertThat(search.problem()).isPresent();
    }

    @Test
    void aPassingLackOfMemoryEndsWhenEachPartitionHasMovedOrIsAtItsEnd() {
        member.first().positionIs(41);
        member.partitions.get(SECOND).endIs(40L);

        assertThat(search.toPause(Set.of())).isEmpty();
        assertThat(search.problem()).isEmpty();
    }

    @Test
    void aSilentOrFullPartitionDoesNotKeepTheTurn() {
        assertThat(search.toPause(Set.of(FIRST))).containsExactly(FIRST);
        assertThat(search.toPause(Set.of())).containsExactly(SECOND);
        member.pass(2);
        assertThat(search.toPause(Set.of())).containsExactly(FIRST);
    }

    @Test
    void theRecordsBeforeTheSuspectOneAreFinishedFirst() {
        member.partitions.get(SECOND).positionIs(41);
        Partition.Pending before = member.first().add(39, Optional.empty(), 1);
        assertThat(search.toPause(Set.of())).containsExactly(FIRST);

        member.first().ack(before);
        assertThat(search.toPause(Set.of())).isEmpty();
    }
}
