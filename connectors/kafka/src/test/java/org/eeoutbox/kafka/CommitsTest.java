package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.kafka.ScriptedMember.FIRST;
import static org.eeoutbox.kafka.ScriptedMember.SECOND;
import static org.eeoutbox.kafka.ScriptedMember.SUCCESSOR;
import static org.eeoutbox.kafka.ScriptedMember.TOPIC;

import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guard")
class CommitsTest {

    private final ScriptedMember member = new ScriptedMember("auto.offset.reset=latest");

    private void commitAfter(int seconds) {
        member.pass(seconds);
        member.commits.commitIfDue(member.partitions);
    }

    @Test
    void theFinishedPrefixIsCommittedAfterTheInterval() {
        Partition partition = member.first();
        partition.ack(partition.add(40, Optional.of(3), 1));
        partition.add(41, Optional.of(3), 1);
        partition.ack(partition.add(42, Optional.of(3), 1));

        commitAfter(0);
        assertThat(member.stored).isEmpty();
        commitAfter(1);

        assertThat(member.stored).containsOnlyKeys(FIRST);
        assertThat(member.stored.get(FIRST)).isEqualTo(new OffsetAndMetadata(41, Optional.of(3), ""));
    }

    @Test
    void anEpochIsCommittedOnlyWithItsOwnOffset() {
        member.stored.put(FIRST, new OffsetAndMetadata(40, Optional.of(3), ""));
        member.first().positionIs(40);
        commitAfter(5);
        assertThat(member.stored.get(FIRST).leaderEpoch()).contains(3);

        member.first().positionIs(41);
        commitAfter(5);

        assertThat(member.stored.get(FIRST)).isEqualTo(new OffsetAndMetadata(41));
    }

    @Test
    void noEpochIsCommittedOverAMirrorsOffsetUntilASurveyHasFoundTheSameTopic() {
        member.apply(member.survey(TOPIC));
        member.first().ack(member.first().add(44, Optional.of(3), 1));
        commitAfter(5);

        member.stored.put(FIRST, new OffsetAndMetadata(7));
        commitAfter(5);
        commitAfter(5);
        assertThat(member.stored.get(FIRST).offset()).isEqualTo(7);

        member.apply(member.survey(TOPIC));
        commitAfter(5);
        assertThat(member.stored.get(FIRST).offset()).isEqualTo(45);
    }

    @Test
    void theLeaseEndsASessionAfterTheLastCommitAndReturnsWithTheNext() {
        member.first().positionIs(40);
        commitAfter(5);
        member.commitFailure = new TimeoutException();

        commitAfter(44);
        assertThat(member.commits.holdsLease()).isTrue();
        commitAfter(1);
        assertThat(member.commits.holdsLease()).isFalse();
        member.commitFailure = null;
        commitAfter(5);
        assertThat(member.commits.holdsLease()).isTrue();
    }

    private void loseTheCommittedOffset() {
        member.apply(member.survey(TOPIC));
        member.first().positionIs(42);
        commitAfter(5);
        member.stored.clear();
        commitAfter(5);
        commitAfter(5);
        assertThat(member.stored).isEmpty();
    }

    @Test
    void aMissingOffsetOfTheSameTopicIsCommittedAgainWithoutARewind() {
        loseTheCommittedOffset();

        assertThat(member.apply(member.survey(TOPIC))).isEmpty();
        commitAfter(5);

        assertThat(member.stored.get(FIRST).offset()).isEqualTo(42);
    }

    @Test
    void aDeletedTopicsOffsetIsNeverCommitted() {
        loseTheCommittedOffset();

        assertThat(member.apply(member.survey(SUCCESSOR))).containsExactlyInAnyOrder(FIRST, SECOND);
        member.first().positionIs(43);
        member.commits.commitLast(member.partitions.all());

        assertThat(member.stored).isEmpty();
    }
}
