package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import java.util.Map;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.Test;

class SubtypeHeaderTest {

    @Outboxed(aggregate = "card", type = "card.changed")
    sealed interface CardEvent {
        @AggregateId
        String id();
    }

    record Barred(String id) implements CardEvent {}

    record Freed(String id) implements CardEvent {}

    @Outboxed(aggregate = "card", type = "card.lost")
    record Lost(@AggregateId String id) implements CardEvent {}

    @Test
    void subtypesShareTheTypeAndDifferInAHeader() {
        assertThat(message(new Barred("1")).type()).isEqualTo("card.changed");
        assertThat(message(new Barred("1")).headers()).isEqualTo(Map.of("outbox_subtype", "SubtypeHeaderTest.Barred"));
        assertThat(message(new Freed("1")).headers()).isEqualTo(Map.of("outbox_subtype", "SubtypeHeaderTest.Freed"));
    }

    @Test
    void aSubtypeWithItsOwnTypeNeedsNoHeader() {
        assertThat(message(new Lost("1")).type()).isEqualTo("card.lost");
        assertThat(message(new Lost("1")).headers()).isEmpty();
    }

    private static OutboxMessage message(Object event) {
        return new EventTypes(List.of(), new SmallRyeConfigBuilder().build())
                .of(event)
                .orElseThrow()
                .message(event, new JsonbPayloadSerializer());
    }
}
