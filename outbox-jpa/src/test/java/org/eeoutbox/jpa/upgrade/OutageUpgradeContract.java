package org.eeoutbox.jpa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.operations.EventState;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's store reads what releases since the seventh have parked for a diverted consumer, and for one whose circuit breaker was
 * open. ReleasedOutagesTest delivers the events to consumers.
 */
@NullMarked
abstract class OutageUpgradeContract extends CrashUpgradeContract {

    OutageUpgradeContract(String product) {
        super(product);
    }

    static Stream<Release> releasesWithOutages() {
        return Release.since(Release.SEVENTH);
    }

    @ParameterizedTest
    @MethodSource("releasesWithOutages")
    @Tag("guard")
    void parkedCopiesAreClaimedInOrderAfterAnOutage(Release release) throws Exception {
        restore(release, "outages");

        assertThat(find(EventState.WAITING).stream().flatMap(event -> event.failure().stream()))
                .anyMatch(failure -> failure.kind().equals("circuit-open"));
        assertThat(payloads("orders@billing")).hasSize(9).allSatisfy(OutageUpgradeContract::assertBothInOrder);
        assertThat(payloads("shipments@tracking"))
                .containsOnlyKeys("hanging", "diverted")
                .allSatisfy(OutageUpgradeContract::assertBothInOrder);
        assertThat(List.of(count("event"), count("waiting"), count("blocked"), count("quarantine")))
                .containsOnly(0L);
    }

    /** Publishes a channel's events, and groups their payloads by aggregate. */
    private Map<String, List<String>> payloads(String channel) {
        return publish(Set.of(channel)).stream()
                .map(OutboxEvent::message)
                .collect(groupingBy(
                        OutboxMessage::aggregateId,
                        mapping(message -> new String(message.payload().orElseThrow(), UTF_8), toList())));
    }

    private static void assertBothInOrder(String id, List<String> payloads) {
        String start = "{\"id\":\"" + id + "\",\"number\":";
        assertThat(payloads).containsExactly(start + "1}", start + "2}");
    }
}
