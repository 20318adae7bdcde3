package org.eeoutbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RecordQueueTest {

    private final ScriptedMember member = new ScriptedMember("topic=orders");
    private final RecordQueue queue = new RecordQueue();

    @AutoClose
    private final Messages messages =
            new Messages(ReceiverSettingsTest.settings("topic=orders"), queue, member.state, Thread::new);

    @Test
    void partitionsTakeTurnsAndEachKeepsItsOrder() {
        fetch(member.first(), 1, 2, 3, 4);
        fetch(member.partitions.get(ScriptedMember.SECOND), 11, 12);

        assertThat(drain()).containsExactly(1L, 11L, 2L, 12L, 3L, 4L);
    }

    @Test
    void aPartitionThatIsReadAgainYieldsOnlyItsNewRecords() {
        fetch(member.first(), 1, 2, 3);
        member.first().assignment().revoke();
        fetch(member.assign(ScriptedMember.FIRST), 1, 2);

        assertThat(drain()).containsExactly(1L, 2L);
    }

    private void fetch(Partition partition, long... offsets) {
        for (long offset : offsets) {
            messages.accept(
                    new ConsumerRecord<>("orders", partition.id().partition(), offset, null, new byte[0]),
                    partition,
                    1);
        }
    }

    private List<Long> drain() {
        return Stream.generate(queue::poll)
                .takeWhile(Objects::nonNull)
                .map(record -> record.envelope().metadata().offset().orElseThrow())
                .toList();
    }
}
