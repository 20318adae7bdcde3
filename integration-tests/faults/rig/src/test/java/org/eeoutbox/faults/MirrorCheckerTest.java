package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.eeoutbox.faults.EffectTable.Effect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorCheckerTest {

    private static List<Effect> rows(String consumer, String keys) {
        return Stream.of(keys.split(" "))
                .map(key -> new Effect(0, consumer, "a", key, Downstream.SUCCEED, key))
                .toList();
    }

    @ParameterizedTest(name = "topic {0}, rows {1}")
    @CsvSource({
        "1 2 3 4, 1 2 3 4 2 3 4, 0",
        "1 2 3 4, 1 2 3 4 2, 0",
        "1 2 3 4, 1 1 2 3 4 2 3, 1",
        "1 2 3 1 2, 1 2 3 1 2, 0"
    })
    void onlyTheOtherNodesRunningCallMayFollowTheNewestEvent(String topic, String written, int findings) {
        List<Delivery> deliveries = Stream.of(topic.split(" "))
                .map(key -> new Delivery(
                        new org.eeoutbox.faults.Stream(Workload.LEDGER, "a"), key, key, OptionalLong.of(1), "", ""))
                .toList();

        assertThat(MirrorChecker.staleWrites(deliveries, rows(Consumers.MIRROR, written), 2))
                .hasSize(findings);
    }

    @Test
    void onlyTheConsumerWithoutTheInboxMayRepeat() {
        assertThat(MirrorChecker.withoutRepeats(rows(Consumers.MIRROR, "1 1"))).hasSize(1);
        assertThat(MirrorChecker.withoutRepeats(rows(Consumers.BILLING, "1 1"))).hasSize(2);
    }
}
