package org.eeoutbox.jpa.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.InboxCounts.Kind;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Caller;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Failures;
import org.junit.jupiter.api.Test;

class DeliveriesTest {

    private static final ReceivedEvent EVENT =
            new ReceivedEvent("e1", Optional.of(new Position("/shop", "order", "7", 3, OptionalLong.of(2))));

    private Instant now = Instant.EPOCH;
    private final InboxOnlyFailures inboxOnly =
            new InboxOnlyFailures(Set.of("typed"), Map.of("billing", Caller.MESSAGE_DRIVEN_BEAN), () -> now);
    private final Deliveries deliveries =
            new Deliveries(List.of("billing"), inboxOnly, () -> 0, /* withAggregate= */ true);

    @Test
    void onlyTheFailuresOfConsumersThatTheOutboxDoesNotCallAreRemembered() {
        deliveries.add("typed", Kind.FAILED);
        deliveries.add("import", Kind.REJECTED);
        deliveries.add("billing", Kind.INVERSION);

        assertThat(deliveries.inboxOnlyConsumers())
                .containsExactly(
                        new InboxOnlyConsumer("billing", Caller.MESSAGE_DRIVEN_BEAN, null),
                        new InboxOnlyConsumer("import", Caller.APPLICATION, new Failures(1, now, now)));
    }

    @Test
    void failuresOutlastASuccessAndAreForgottenADayAfterTheLastOne() {
        deliveries.add("billing", Kind.FAILED);
        Instant last = Instant.EPOCH.plus(Duration.ofHours(23));
        now = last;
        deliveries.add("billing", Kind.FAILED);
        deliveries.add("billing", Kind.PROCESSED);

        now = last.plus(Duration.ofHours(23));
        assertThat(deliveries.inboxOnlyConsumers().get(0).failures()).isEqualTo(new Failures(2, Instant.EPOCH, last));

        now = last.plus(Duration.ofDays(1));
        assertThat(deliveries.inboxOnlyConsumers().get(0).failures()).isNull();

        deliveries.add("billing", Kind.FAILED);
        assertThat(deliveries.inboxOnlyConsumers().get(0).failures()).isEqualTo(new Failures(1, now, now));
    }

    @Test
    void aConsumerIsFailingUntilAnEventIsProcessedOrSkipped() {
        for (Kind failure : List.of(Kind.FAILED, Kind.REJECTED)) {
            for (Kind success : List.of(Kind.PROCESSED, Kind.REPEAT)) {
                deliveries.add("billing", failure);
                deliveries.add("billing", Kind.GAP);
                deliveries.add("billing", Kind.INVERSION);
                assertThat(deliveries.isFailing("billing")).isTrue();

                deliveries.add("billing", success);
                assertThat(deliveries.isFailing("billing")).isFalse();
            }
        }
    }

    @Test
    void arrivalsOutOfOrderAreCountedByKind() {
        assertThat(deliveries.consumers()).containsExactly("billing");

        deliveries.arrived(EVENT, "billing", Arrival.IN_ORDER);
        deliveries.arrived(EVENT, "billing", Arrival.REPEAT);

        assertThat(deliveries.count("billing", Kind.REPEAT)).isEqualTo(1);
        assertThat(deliveries.count("billing", Kind.GAP)).isZero();
        assertThat(deliveries.count("unknown", Kind.REPEAT)).isZero();
    }

    @Test
    void aRejectionNamesTheMissingEventAndTheSetting() {
        assertThat(deliveries.rejection(EVENT, "billing", Arrival.GAP))
                .contains(
                        "Event e1, sequence 3 of order 7,",
                        "before its predecessor, sequence 2",
                        "outbox.inbox.billing.order");
    }

    @Test
    void byDefaultNoMessageNamesTheAggregate() {
        Deliveries discreet = new Deliveries(List.of("billing"), inboxOnly, () -> 0, /* withAggregate= */ false);

        assertThat(discreet.rejection(EVENT, "billing", Arrival.GAP)).startsWith("Event e1, sequence 3, arrived");
    }
}
