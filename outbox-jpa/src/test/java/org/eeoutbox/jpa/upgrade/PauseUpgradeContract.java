package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's store and operations carry on with the paused and failed consumers that releases since the sixth have stored. An order's
 * id names the consumer that has failed on it, and its state. ReleasedPausesTest delivers the events to consumers.
 */
@NullMarked
abstract class PauseUpgradeContract extends OutageUpgradeContract {

    PauseUpgradeContract(String product) {
        super(product);
    }

    static Stream<Release> releasesWithPauses() {
        return Release.since(Release.SIXTH);
    }

    @ParameterizedTest
    @MethodSource("releasesWithPauses")
    void aStoredPauseLastsUntilItsConsumerIsResumed(Release release) throws Exception {
        restore(release, "pauses");

        assertThat(inspection().pausedConsumers())
                .allSatisfy(pause -> assertThat(pause.since()).isBefore(Instant.now()))
                .extracting(
                        ConsumerPause::channel, ConsumerPause::consumer, ConsumerPause::actor, ConsumerPause::reason)
                .containsExactlyInAnyOrder(
                        tuple("shipments", "tracking", "Zoë", TEXT), tuple("accounts", "archive", "Zoë", TEXT));
        assertThat(inspection().audit(Optional.empty(), 10, Optional.empty()).items())
                .extracting(AuditEntry::action)
                .containsExactlyInAnyOrder("pause-consumer", "resume-consumer", "pause-consumer", "pause-consumer");

        assertThat(operations.resumeConsumer("shipments", "mail", INTENT).done())
                .isFalse();
        assertThat(operations.resumeConsumer("shipments", "tracking", INTENT).done())
                .isTrue();

        assertThat(inspection().pausedConsumers())
                .extracting(ConsumerPause::consumer)
                .containsExactly("archive");
        assertThat(publish(Set.of("shipments@tracking")))
                .extracting(copy -> copy.message().aggregateId())
                .containsExactlyInAnyOrder("parked", "parked", "parked", "due", "due", "due");
    }

    @ParameterizedTest
    @MethodSource("releasesWithPauses")
    void aFilterSelectsTheEventsOnWhichItsConsumerHasFailed(Release release) throws Exception {
        restore(release, "pauses");

        for (String consumer : List.of("billing", "shipping")) {
            assertThat(orders(EventCriteria.in(EventState.WAITING).consumer(consumer)))
                    .containsExactly(consumer + "-retry");
            assertThat(orders(EventCriteria.in(EventState.QUARANTINED).consumer(consumer)))
                    .containsExactly(consumer + "-quarantined");
        }

        EventCriteria quarantined = EventCriteria.in(EventState.QUARANTINED);
        operations.republish(quarantined.consumer("billing"), INTENT, progress -> {});

        assertThat(orders(quarantined)).containsExactly("shipping-quarantined");
        assertThat(publish(Set.of("orders")))
                .extracting(event -> event.message().aggregateId())
                .containsExactlyInAnyOrder(
                        "billing-quarantined",
                        "billing-quarantined",
                        "billing-retry",
                        "billing-retry",
                        "shipping-retry",
                        "shipping-retry");
    }

    private List<String> orders(EventCriteria criteria) {
        return operations.find(criteria.channel("orders"), 10, Optional.empty()).events().stream()
                .map(event -> event.aggregate().id())
                .toList();
    }
}
