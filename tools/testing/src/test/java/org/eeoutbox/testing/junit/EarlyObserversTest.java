package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Observers with a negative priority, of types that the deployment cannot relate to an outbox event. */
@Tag("smoke")
@Tag("guard")
@OutboxTest(beans = {ObservedShop.class, EarlyObserversTest.Audits.class})
class EarlyObserversTest {

    interface Audited {}

    @Outboxed(aggregate = "order", type = "payment", channel = "orders")
    public interface Payment {
        @AggregateId
        String id();
    }

    /** No bean names this class, so it is as unknown as one in a jar that is not scanned. */
    public record CardPayment(String id) implements Payment, Audited {}

    record Unrelated(List<String> observers) {}

    @ApplicationScoped
    static class Audits {
        void audit(@Observes @Priority(-10) Audited event) {
            throw new IllegalStateException("The audit is closed.");
        }

        void any(@Observes @Priority(-100) Object event) {
            if (event instanceof Unrelated unrelated) {
                unrelated.observers().add("any");
            }
        }

        void unrelated(@Observes @Priority(-50) Unrelated event) {
            event.observers().add("unrelated");
        }
    }

    @Inject
    ObservedShop.Sales sales;

    @Inject
    Event<Object> events;

    @Test
    void theCaughtExceptionOfAnotherInterfacesObserverFailsTheCommit() {
        Runnable caught = () ->
                assertThatThrownBy(() -> events.fire(new CardPayment("1"))).hasMessage("The audit is closed.");

        assertThatThrownBy(() -> sales.sell(caught)).rootCause().hasMessage("The audit is closed.");

        assertThat(sales.count()).isZero();
    }

    @Test
    void theObserversOfOtherEventsKeepTheirOrder() {
        Unrelated event = new Unrelated(new ArrayList<>());

        events.fire(event);

        assertThat(event.observers()).containsExactly("any", "unrelated");
    }
}
