package org.eeoutbox.relay.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.eeoutbox.internal.connector.Assignment;
import org.junit.jupiter.api.Test;

/** Orders of callbacks that a broker produces only by chance. The nested types have the shape of SmallRye's and Kafka's. */
class SmallRyeRebalancesTest {

    private static final List<TopicPartition> PARTITION = List.of(new TopicPartition("orders", 0));

    public interface Listener {
        void onPartitionsAssigned(Member consumer, Collection<TopicPartition> partitions);

        void onPartitionsLost(Member consumer, Collection<TopicPartition> partitions);
    }

    public record Heartbeat(String groupId, int generationId) {}

    public static final class Member {
        private Heartbeat membership;
        private List<TopicPartition> assignment;

        public Heartbeat groupMetadata() {
            return membership;
        }

        public List<TopicPartition> assignment() {
            return assignment;
        }
    }

    public record IncomingKafkaRecordMetadata(String getTopic, int getPartition, int getConsumerGroupGenerationId) {}

    public record Received(List<Object> getMetadata) {}

    private final SmallRyeRebalances rebalances = new SmallRyeRebalances();
    private final Listener listener = (Listener) rebalances.listener(Listener.class, group -> Optional.empty());
    private final Member member = new Member();

    @Test
    void aRecordFromBeforeThePartitionWasAssignedAgainIsDropped() {
        assign(member, "billing", 1, PARTITION);
        assign(member, "billing", 2, PARTITION);

        assertThat(assignment("billing", 1).begin()).isFalse();
        assertThat(assignment("billing", 2).begin()).isTrue();
        assertThat(assignment("billing", 3).begin()).isTrue();
    }

    @Test
    void aLossThatWasNotReportedIsNoticedAtTheNextAssignment() {
        assign(member, "billing", 1, PARTITION);
        Assignment lost = assignment("billing", 1);

        assign(member, "billing", 2, List.of());

        assertThat(lost.isRevoked()).isTrue();
    }

    @Test
    void aLateReportOfALossSparesTheNodesOtherConsumer() {
        assign(member, "billing", 1, PARTITION);
        Assignment former = assignment("billing", 1);
        assign(new Member(), "billing", 2, PARTITION);
        assertThat(former.isRevoked()).isTrue();

        listener.onPartitionsLost(member, PARTITION);

        assertThat(assignment("billing", 2).isRevoked()).isFalse();
    }

    @Test
    void groupsOnOneTopicAreIndependent() {
        assign(member, "billing", 1, PARTITION);
        assign(new Member(), "shipping", 1, PARTITION);

        listener.onPartitionsLost(member, PARTITION);

        assertThat(assignment("billing", 1).isRevoked()).isTrue();
        assertThat(assignment("shipping", 1).isRevoked()).isFalse();
    }

    @Test
    void aChannelWithItsOwnListenerIsNotFollowed() {
        assertThat(lookup("billing", "mine")).isEmpty();
    }

    private void assign(Member consumer, String group, int generation, List<TopicPartition> partitions) {
        consumer.membership = new Heartbeat(group, generation);
        consumer.assignment = partitions;
        listener.onPartitionsAssigned(consumer, partitions);
    }

    private Assignment assignment(String group, int generation) {
        return lookup(group, RebalanceExtension.IDENTIFIER)
                .orElseThrow()
                .apply(new Received(List.of("other", new IncomingKafkaRecordMetadata("orders", 0, generation))));
    }

    private Optional<Function<Object, Assignment>> lookup(String group, String listenerName) {
        Map<String, String> attributes =
                Map.of(ServerConsumerSettings.GROUP, group, ServerConsumerSettings.LISTENER, listenerName);
        return rebalances.assignments(name -> Optional.ofNullable(attributes.get(name)));
    }
}
