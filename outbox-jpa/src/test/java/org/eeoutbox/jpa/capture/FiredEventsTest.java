package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.Test;

class FiredEventsTest {

    private final FiredEvents events = new FiredEvents();

    @Test
    void anEventPrecedesThoseThatWereFiredWhileItWasPrepared() {
        fire("first");
        int outer = events.nextPlace();
        fire("inner");
        events.add(event("outer", "a"), outer);
        fire("last");

        assertThat(write()).containsExactly("first", "outer", "inner", "last");
    }

    @Test
    void onlyUnwrittenEventsOfTheAggregateAndTypeAreCancelled() {
        fire("expired");
        write();
        fire("expired");
        fire("reminded");
        events.add(event("expired", "b"), events.nextPlace());

        assertThat(events.cancel(aggregate("a"), "expired")).isEqualTo(1);
        assertThat(events.cancel(aggregate("a"), "expired")).isZero();
        assertThat(write()).containsExactly("reminded", "expired");
        assertThat(events.size()).isEqualTo(3);
    }

    @Test
    void eventsStayUnwrittenIfTheWriteFailsOrFiresThem() {
        fire("first");
        assertThatThrownBy(() -> events.write(all -> {
                    throw new IllegalStateException();
                }))
                .isInstanceOf(IllegalStateException.class);
        assertThat(events.hasUnwritten()).isTrue();

        events.write(all -> fire("second"));

        assertThat(write()).containsExactly("second");
        assertThat(events.stream().map(each -> each.message().type())).containsExactly("first", "second");
    }

    /** A scan for each cancellation would take billions of steps. */
    @Test
    void aTransactionReschedulesManyAggregatesTwice() {
        int cancelled = 0;
        for (int i = 0; i < 100_000; i++) {
            String id = Integer.toString(i % 50_000);
            cancelled += events.cancel(aggregate(id), "expired");
            events.add(event("expired", id), events.nextPlace());
        }

        assertThat(cancelled).isEqualTo(50_000);
        assertThat(events.size()).isEqualTo(50_000);
    }

    private void fire(String type) {
        events.add(event(type, "a"), events.nextPlace());
    }

    private List<String> write() {
        List<String> types = new ArrayList<>();
        events.write(all -> all.forEach(each -> types.add(each.message().type())));
        return types;
    }

    private static Aggregate aggregate(String id) {
        return new Aggregate("orders", "order", id);
    }

    private static PendingEvent event(String type, String id) {
        OutboxMessage message = OutboxMessage.about("order", id)
                .type(type)
                .availableAt(Instant.EPOCH)
                .unordered()
                .cancellable()
                .build();
        return new PendingEvent(new UUID(0, 0), message, Instant.EPOCH, new ShardId("orders", 0), Map.of());
    }
}
