package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.testing.junit.ObservedShop.Placed;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer that fires the event which it is handling gets it again. */
@Tag("smoke")
@OutboxTest(beans = ObservedShop.class)
class RefiredEventTest {

    @Inject
    ObservedShop.Sales sales;

    @Inject
    ObservedShop.Observers observers;

    @Inject
    Event<Object> events;

    @AutoClose
    private final KitLog log = new KitLog();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstTurnWarnsAndABoundedRepeatGoesOn(boolean copied, TestOutbox outbox) {
        AtomicInteger calls = new AtomicInteger();
        observers.on("consumer", event -> {
            if (calls.incrementAndGet() < 3) {
                events.fire(copied ? new Placed(event.id(), event.notes()) : event);
            }
        });
        sales.sell(() -> events.fire(new Placed("1")));

        outbox.relay();

        assertThat(calls).hasValue(3);
        assertThat(log.lines("OUTBOX-109"))
                .singleElement()
                .asString()
                .contains("Observers.consume", "placed", "not @Outboxed");
    }

    @Test
    void aDifferentEventOfTheSameClassIsNoMistake(TestOutbox outbox) {
        observers.on("consumer", event -> {
            if (event.notes().isEmpty()) {
                events.fire(new Placed(event.id(), List.of("again")));
            }
        });
        sales.sell(() -> events.fire(new Placed("1")));

        outbox.relay();

        assertThat(outbox.committed(Placed.class)).hasSize(2);
        assertThat(log.lines("OUTBOX-109")).isEmpty();
    }
}
