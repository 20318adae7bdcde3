package org.eeoutbox.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.lab.KafkaBroker;
import org.eeoutbox.nodes.Node.Step;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What a permanent failure and a long wait do to a group's offsets, without parking. */
class KafkaRetriesIT {

    private static final Step SECOND = new Step("a", 2);

    @AutoClose
    private static final KafkaBroker BROKER = KafkaBroker.builder().start();

    @AutoClose
    private final KafkaNodes kafka = new KafkaNodes(BROKER);

    private final List<Step> calls = new CopyOnWriteArrayList<>();

    @Test
    void aDayLongWaitKeepsItsOffsetAndDelaysNeitherOtherAggregatesNorAStop() throws Exception {
        kafka.settings.put("outbox.consumer.steps.on-failure", "retry");
        kafka.settings.put("outbox.consumer.steps.concurrency", "1");
        kafka.publish(0, "a", 1, 3);
        kafka.publish(0, "b", 1, 1);
        Node waiting = kafka.start(step -> {
            calls.add(step);
            if (step.equals(SECOND)) {
                throw new RetryAfterException("Busy.", Duration.ofDays(1));
            }
        });
        eventually().until(() -> calls.size() == 3 && kafka.committed(0) == 1);

        waiting.close(Duration.ofDays(1), () -> {});
        assertThat(calls).containsExactlyInAnyOrder(new Step("a", 1), SECOND, new Step("b", 1));
        assertThat(kafka.committed(0)).isOne();

        calls.clear();
        kafka.start(calls::add);
        eventually().until(() -> kafka.committed(0) == 4);
        assertThat(calls).containsSubsequence(SECOND, new Step("a", 3));
    }

    @Test
    void aPermanentFailureIsNackedAfterOneCall() throws Exception {
        kafka.set("failure-strategy", "ignore");
        kafka.publish(0, "a", 1, 3);

        kafka.start(step -> {
            calls.add(step);
            if (step.equals(SECOND)) {
                throw new PermanentFailureException("Invalid.");
            }
        });

        eventually().until(() -> kafka.committed(0) == 3);
        assertThat(Collections.frequency(calls, SECOND)).isOne();
    }
}
