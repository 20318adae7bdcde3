package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxOrderException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.testing.junit.BrokerInput;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which events may pass their aggregate's parked copies. No relay runs, so the copies stay where they are. */
@OutboxTest(beans = HoldTest.App.class, config = "outbox.inbox.strict.order=reject")
@Tag("smoke")
public class HoldTest {

    private static final List<String> CHANNELS = List.of("payments@lenient", "payments@strict");

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        @ApplicationScoped
        public static class Books {
            @Incoming("payments")
            @Idempotent("lenient")
            public void lenient(Paid event) {
                Effects.add("lenient " + event.name());
            }

            @Incoming("payments")
            @Idempotent("strict")
            public void strict(Paid event) {
                Effects.add("strict " + event.name());
            }
        }
    }

    @Inject
    @Any
    Instance<Object> beans;

    @BeforeEach
    void prepare() {
        Effects.create();
        beans.select(OutboxStore.class).get().open(Set.copyOf(CHANNELS));
    }

    @Test
    void anEventFromTheMiddleOfAQueueLeavesItOnlyWhereTheInboxKeepsTheOrder() {
        for (String channel : CHANNELS) {
            park(copy(channel, Records.paid("a", 1)));
            park(copy(channel, Records.paid("a", 4)));
        }

        assertThatThrownBy(() -> receive(Records.paid("a", 2)))
                .hasMessageContaining("consumer 'strict'")
                .hasRootCauseInstanceOf(OutboxOrderException.class);
        receive(changed(Records.paid("a", 3), Map.of(), "previoussequence"));

        assertThat(Effects.all()).isEmpty();
        assertThat(parked("payments@lenient")).containsExactly("a ordered", "a ordered", "a ordered", "a ordered");
        assertThat(parked("payments@strict")).containsExactly("a ordered", "a ordered", "a unordered", "a ordered");
    }

    @Test
    void onlyAScheduledEventWaitsBehindScheduledCopiesOfItsAggregate() {
        park(ParkedCopy.inTurn(copy("payments@lenient", scheduled("a", 1))));

        receive(scheduled("a", 2));
        receive(scheduled("b", 1));
        receive(changed(Records.paid("a", 3), Map.of(), "sequence", "previoussequence"));

        assertThat(Effects.all())
                .containsExactlyInAnyOrder("strict a2", "lenient b1", "strict b1", "lenient a3", "strict a3");
        assertThat(parked("payments@lenient")).containsExactly("a unordered", "a unordered");
    }

    private static Envelope scheduled(String aggregate, int number) {
        return changed(
                Records.paid(aggregate, number),
                Map.of("availableat", "2026-01-01T00:00:00Z"),
                "sequence",
                "previoussequence");
    }

    private static Envelope changed(Envelope event, Map<String, String> added, String... removed) {
        Map<String, String> attributes = new HashMap<>(event.metadata().attributes());
        attributes.putAll(added);
        List.of(removed).forEach(attributes::remove);
        return new Envelope(EventMetadata.of(attributes, Map.of()), event.payload());
    }

    private static OutboxMessage copy(String channel, Envelope event) {
        return ParkedCopy.of(channel, event, Map.entry(ParkedCopy.METHOD, App.Books.class.getName() + ".on"));
    }

    private void park(OutboxMessage copy) {
        beans.select(Parking.class).get().park(UUID.randomUUID(), copy, false, null);
    }

    private void receive(Envelope event) {
        BrokerInput broker = new BrokerInput(beans);
        broker.fromBroker("payments", event);
        broker.report();
    }

    private static List<String> parked(String channel) {
        return Effects.strings("SELECT aggregateid || NVL2(sequence, ' ordered', ' unordered')"
                + " FROM (SELECT channel, aggregateid, sequence, position FROM outbox_event"
                + " UNION ALL SELECT channel, aggregateid, sequence, position FROM outbox_waiting)"
                + " WHERE channel = '" + channel + "' ORDER BY position");
    }
}
