package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.List;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.testing.junit.ObservedShop.Checked;
import org.eeoutbox.testing.junit.ObservedShop.Committing;
import org.eeoutbox.testing.junit.ObservedShop.Placed;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sets 1 to 4 commit what they always have, and warn. */
@NullMarked
@Tag("smoke")
@SuppressWarnings("NullAway.Init")
@OutboxTest(beans = ObservedShop.class, config = "outbox.defaults=4")
class FireOnSet4Test {

    private final KitLog log = new KitLog();

    @Inject
    ObservedShop.Sales sales;

    @Inject
    ObservedShop.Observers observers;

    @Inject
    Event<Object> events;

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Test
    void whoCatchesAnExceptionCommitsWithoutThatEvent(TestOutbox outbox) {
        observers.on("early", FireOnSet4Test::fail);

        for (Object event : List.of(new Placed("1"), new Placed("2"), new Checked(null, ""))) {
            sales.sell(() -> {
                events.fire(new Checked("1", "kept"));
                assertThatThrownBy(() -> events.fire(event)).isInstanceOf(RuntimeException.class);
            });
        }

        assertThat(sales.count()).isEqualTo(3);
        assertThat(outbox.committed()).hasSize(3);
        assertThat(log.lines("OUTBOX-106"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("observer", "placed", "outbox.defaults=5"),
                        second -> assertThat(second).contains("checked"));
    }

    @Test
    void anEarlierObserversFollowUpComesFirst(TestOutbox outbox) {
        observers.on("early", event -> events.fire(new Checked(event.id(), "")));

        sales.sell(() -> List.of("1", "2").forEach(id -> events.fire(new Placed(id))));

        assertThat(outbox.committed())
                .extracting(OutboxMessage::type)
                .containsExactly("checked", "placed", "checked", "placed");
        assertThat(log.lines("OUTBOX-107")).singleElement().asString().contains("placed", "outbox.defaults=5");
    }

    @Test
    void aRefusalThatTheContainerSwallowsRollsBack() {
        assertThatThrownBy(() ->
                        sales.sell(() -> events.fire(new Committing(() -> events.fire(new Checked(null, ""))))))
                .hasStackTraceContaining("Rollback");

        assertThat(sales.count()).isZero();
    }

    @Test
    void aSoundProgramGetsNoWarning(TestOutbox outbox) {
        observers.on("early", FireOnSet4Test::fail);
        assertThatThrownBy(() -> sales.sell(() -> events.fire(new Placed("1")))).hasMessage("1");

        observers.on("early", event -> events.fire(new Checked("another", "")));
        observers.on("late", event -> {
            events.fire(new Checked(event.id(), ""));
            fail(event);
        });
        sales.sell(() -> {
            events.fire(new Checked("2", ""));
            assertThatThrownBy(() -> events.fire(new Placed("2"))).hasMessage("2");
        });

        assertThat(outbox.committed(Placed.class)).containsExactly(new Placed("2"));
        assertThat(log.lines("OUTBOX-106")).isEmpty();
        assertThat(log.lines("OUTBOX-107")).isEmpty();
    }

    private static void fail(Placed event) {
        throw new IllegalStateException(event.id());
    }
}
