package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.kafka.ScriptedMember.FIRST;
import static org.eeoutbox.kafka.ScriptedMember.SECOND;
import static org.eeoutbox.kafka.ScriptedMember.TOPIC;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.junit.jupiter.api.Test;

class ReceiverStateTest {

    private final ScriptedMember member = new ScriptedMember("auto.offset.reset=earliest");

    private IncomingStatus after(Survey survey) {
        member.apply(survey);
        member.commits.commitIfDue(member.partitions);
        member.state.report(true, member.commits);
        return member.status.current();
    }

    @Test
    void commitsDoNotHideASilentLeader() {
        member.first().positionIs(40);
        assertThat(after(member.survey(TOPIC, FIRST)).state()).isEqualTo(State.STARTING);
        member.pass(5);
        assertThat(after(member.survey(TOPIC, FIRST, SECOND)).state()).isEqualTo(State.RECEIVING);

        member.pass(15);
        IncomingStatus status = after(member.survey(TOPIC, FIRST));

        assertThat(status.state()).isEqualTo(State.NOT_RECEIVING);
        assertThat(status.detail()).isEqualTo("The leader of the partition orders-1, two:9092, does not answer.");
        assertThat(status.since()).contains(Instant.ofEpochSecond(5));
        assertThat(after(member.survey(TOPIC, FIRST, SECOND)).state()).isEqualTo(State.RECEIVING);
    }

    @Test
    void leadersDoNotHideASilentCoordinator() {
        member.first().positionIs(40);
        member.commitFailure = new TimeoutException();
        member.pass(15);

        assertThat(after(member.survey(TOPIC, FIRST, SECOND)).detail()).startsWith("The coordinator of the group");
    }

    @Test
    void aSpareNodeReceivesOnlyWhileABrokerAnswers() {
        member.partitions.remove(member.partitions.ids());
        member.pass(60);
        assertThat(after(member.survey(TOPIC)).state()).isEqualTo(State.RECEIVING);

        member.pass(15);

        assertThat(after(Survey.failed(member.now, new TimeoutException())).detail())
                .startsWith("No broker answers.");
    }

    @Test
    void aMissingTopicIsNamedUnlessItIsJustBeingCreated() {
        member.partitions.remove(member.partitions.ids());
        assertThat(after(missing()).state()).isEqualTo(State.STARTING);

        member.pass(3);

        assertThat(after(missing()).detail()).startsWith("The topic 'orders' does not exist.");
    }

    @Test
    void aMissingTopicHidesNoOtherProblem() {
        member.first().positionIs(40);
        after(withoutRefunds(FIRST, SECOND));
        member.pass(3);
        assertThat(after(withoutRefunds(FIRST, SECOND)).awaitsTopic()).isTrue();

        member.pass(15);
        IncomingStatus status = after(withoutRefunds(FIRST));

        assertThat(status.detail()).startsWith("The leader of the partition orders-1");
        assertThat(status.awaitsTopic()).isFalse();
    }

    private Survey withoutRefunds(TopicPartition... answering) {
        Survey survey = member.survey(TOPIC, answering);
        return new Survey(member.now, survey.topics(), Set.of("refunds"), survey.ends(), null);
    }

    @Test
    void aTopicThatKafkaHasCreatedForAMisspeltNameIsNamedAndWarnedOfOnce() {
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.kafka");
        logger.setFilter(line -> warnings.add(line.getMessage()));
        try {
            IncomingStatus status = after(endingAt(0));
            assertThat(status.state()).isEqualTo(State.RECEIVING);
            assertThat(status.detail()).endsWith("no record was ever written to this node's part of 'orders'");
            assertThat(warnings).isEmpty();

            member.pass(300);
            after(endingAt(0));
            after(endingAt(0));

            assertThat(warnings).singleElement().asString().contains("OUTBOX-531", "the topic 'orders'");
            assertThat(after(endingAt(1)).detail()).isEqualTo("consumes 2 partitions");
        } finally {
            logger.setFilter(null);
        }
    }

    private Survey endingAt(long endOfSecond) {
        return member.survey(TOPIC).withEnds(Map.of(FIRST, 0L, SECOND, endOfSecond));
    }

    private Survey missing() {
        return new Survey(member.now, Map.of(), Set.of("orders"), Map.of(), null);
    }
}
