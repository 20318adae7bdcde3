package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.kafka.ScriptedMember.FIRST;
import static org.eeoutbox.kafka.ScriptedMember.SECOND;
import static org.eeoutbox.kafka.ScriptedMember.SUCCESSOR;
import static org.eeoutbox.kafka.ScriptedMember.TOPIC;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("guard")
class PositionsTest {

    private static ScriptedMember member(String policy) {
        return new ScriptedMember("auto.offset.reset=" + policy);
    }

    private static OffsetOutOfRangeException outOfRange(long offset) {
        return new OffsetOutOfRangeException(Map.of(FIRST, offset));
    }

    @ParameterizedTest
    @CsvSource({"earliest, 10, 40, 30", "latest, 10, 50, 40", "earliest, 90, 40, 0", "latest, 90, 50, 0"})
    void onlySkippedOffsetsAreLost(String policy, long offset, long next, long lost) {
        ScriptedMember member = member(policy);

        member.positions.reset(outOfRange(offset));
        assertThat(member.positions.resetting()).containsExactly(FIRST);
        member.positions.update();
        member.positions.update();

        assertThat(member.first().committable()).hasValue(next);
        assertThat(member.status.current().lost()).isEqualTo(lost);
        assertThat(member.positions.resetting()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"earliest, 40", "latest, 50"})
    void aNewGroupLosesNothing(String policy, long next) {
        ScriptedMember member = member(policy);

        member.positions.reset(new NoOffsetForPartitionException(FIRST));
        member.positions.update();

        assertThat(member.first().committable()).hasValue(next);
        assertThat(member.status.current().lost()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 40", "1, 40", "2, 50"})
    void latestReadsAllOfAPartitionThatWasAddedAfterTheStart(int partitionsAtTheStart, long next) {
        ScriptedMember member = member("latest");
        Map<String, Survey.Topic> topics = partitionsAtTheStart == 0
                ? Map.of()
                : Map.of("orders", new Survey.Topic(TOPIC, partitionsAtTheStart, Map.of()));
        member.apply(new Survey(member.now, topics, Set.of(), Map.of(), null));

        member.positions.reset(new NoOffsetForPartitionException(SECOND));
        member.pass(1);
        member.apply(member.survey(TOPIC, FIRST, SECOND));
        member.positions.update();

        assertThat(member.partitions.get(SECOND).committable()).hasValue(next);
    }

    @Test
    void thePolicyNoneFailsTheConsumer() {
        var problem = outOfRange(10);

        assertThatThrownBy(() -> member("none").positions.reset(problem)).isSameAs(problem);
    }

    @Test
    void aTruncatedLogIsReadFromWhereItDiverges() {
        ScriptedMember member = member("latest");

        member.positions.reset(
                new LogTruncationException(Map.of(FIRST, 48L), Map.of(FIRST, new OffsetAndMetadata(44))));

        assertThat(member.consumer.position(FIRST)).isEqualTo(44);
    }

    @Test
    void aLateReportOfAMissingOffsetMovesNoPosition() {
        ScriptedMember member = member("latest");
        member.first().add(42, Optional.of(3), 1);

        member.positions.reset(new NoOffsetForPartitionException(FIRST));

        assertThat(member.consumer.position(FIRST)).isEqualTo(43);
    }

    @Test
    void aReassignedPartitionWaitsForALaterSurveyAndStartsANewTopicAtItsBeginning() {
        ScriptedMember member = member("latest");
        Survey earlier = member.survey(TOPIC, FIRST);
        member.apply(earlier);
        member.pass(1);
        member.assign(FIRST);

        member.positions.reset(new NoOffsetForPartitionException(FIRST));
        member.apply(earlier);
        member.positions.update();
        assertThat(member.first().committable()).isEmpty();
        member.apply(member.survey(SUCCESSOR, FIRST));
        member.positions.update();
        member.positions.update();

        assertThat(member.first().committable()).hasValue(40);
    }

    @Test
    void onlyAChangedIdStartsAPartitionOverAndOnlyOnce() {
        ScriptedMember member = member("latest");
        member.apply(member.survey(TOPIC));

        assertThat(member.apply(member.survey(Uuid.ZERO_UUID))).isEmpty();
        assertThat(member.apply(member.survey(SUCCESSOR))).containsExactlyInAnyOrder(FIRST, SECOND);
        member.assign(FIRST);
        member.assign(SECOND);
        assertThat(member.apply(member.survey(SUCCESSOR))).isEmpty();
        assertThat(member.apply(member.survey(TOPIC))).as("stale metadata").isEmpty();
    }

    @Test
    void aPartitionThatAnotherNodeHasReadInTheNewTopicKeepsItsOffset() {
        ScriptedMember member = member("latest");
        member.apply(member.survey(TOPIC));
        member.pass(3_600);
        member.assign(SECOND);

        assertThat(member.apply(member.survey(SUCCESSOR))).containsExactly(FIRST);
    }

    @Test
    void aLagIsRightOrUnknown() {
        ScriptedMember member = member("earliest");
        member.consumer.seek(FIRST, 40);
        member.positions.update();
        assertThat(member.first().lag()).isNaN();

        member.apply(member.survey(TOPIC, FIRST, SECOND));
        member.apply(member.survey(TOPIC, FIRST));

        assertThat(member.first().lag()).isEqualTo(10);
        assertThat(member.partitions.get(SECOND).lag()).isNaN();
    }
}
