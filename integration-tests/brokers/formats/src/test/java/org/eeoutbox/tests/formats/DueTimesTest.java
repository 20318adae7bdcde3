package org.eeoutbox.tests.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Timestamp;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;
import shop.avro.PaymentDue;
import shop.proto.PickupDue;
import shop.proto.PickupOverdue;

@OutboxTest(
        config = {
            "outbox.event.\"shop.proto.PickupDue\".aggregate=parcel",
            "outbox.event.\"shop.proto.PickupDue\".aggregate-id=parcelId",
            "outbox.event.\"shop.proto.PickupDue\".type=pickup.due",
            "outbox.event.\"shop.proto.PickupDue\".channel=parcels",
            "outbox.event.\"shop.proto.PickupDue\".available-at=dueAt",
            "outbox.event.\"shop.proto.PickupOverdue\".aggregate=parcel",
            "outbox.event.\"shop.proto.PickupOverdue\".aggregate-id=parcelId",
            "outbox.event.\"shop.proto.PickupOverdue\".type=pickup.overdue",
            "outbox.event.\"shop.proto.PickupOverdue\".channel=parcels",
            "outbox.event.\"shop.proto.PickupOverdue\".available-at=delay",
            "outbox.event.\"shop.avro.PaymentDue\".aggregate=order",
            "outbox.event.\"shop.avro.PaymentDue\".aggregate-id=orderId",
            "outbox.event.\"shop.avro.PaymentDue\".type=payment.due",
            "outbox.event.\"shop.avro.PaymentDue\".channel=orders",
            "outbox.event.\"shop.avro.PaymentDue\".available-at=dueAt"
        })
class DueTimesTest {

    @Inject
    Event<Object> events;

    @Test
    void generatedClassesAreScheduledByTheirOwnTimeTypes(TestOutbox outbox) {
        Instant due = Instant.now().plus(Duration.ofHours(2));
        PickupOverdue overdue = PickupOverdue.newBuilder()
                .setParcelId("2")
                .setDelay(com.google.protobuf.Duration.newBuilder().setSeconds(7200))
                .build();
        outbox.inTransaction(() -> {
            events.fire(pickup(
                    Timestamp.newBuilder().setSeconds(due.getEpochSecond()).setNanos(due.getNano())));
            events.fire(new PaymentDue("1", due));
            events.fire(overdue);
        });

        outbox.advanceTime(Duration.ofMinutes(100));
        outbox.relay();
        assertThat(outbox.published()).isEmpty();
        outbox.advanceTime(Duration.ofMinutes(21));
        outbox.relay();
        assertThat(outbox.published()).hasSize(3);

        assertThatThrownBy(() -> outbox.inTransaction(
                        () -> events.fire(pickup(Timestamp.newBuilder().setSeconds(Long.MAX_VALUE)))))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContainingAll("getDueAt", "Give a time from 1970");
    }

    @Test
    void anUnsetTimeMakesAnOrdinaryEvent(TestOutbox outbox) {
        outbox.inTransaction(() -> {
            events.fire(PickupDue.newBuilder().setParcelId("1").build());
            events.fire(new PaymentDue("1", null));
        });

        assertThat(outbox.committed())
                .hasSize(2)
                .allSatisfy(message -> assertThat(message.ordered()).isTrue());
        assertThat(outbox.scheduled()).isEmpty();
    }

    @Test
    void aFieldOfAnotherTypeNamesTheFixInTheSchema() {
        assertThatThrownBy(() -> dueTimes(PickupDue.class, "parcelId"))
                .cause()
                .hasMessageContainingAll("getParcelId", "google.protobuf.Timestamp");
        assertThatThrownBy(() -> dueTimes(PaymentDue.class, "orderId"))
                .cause()
                .hasMessageContainingAll("getOrderId", "timestamp-millis");
    }

    /** The kit has no way to expect a failed deployment. */
    private static void dueTimes(Class<?> eventClass, String property) throws ReflectiveOperationException {
        var named = Class.forName("org.eeoutbox.jpa.capture.metadata.DueTimes")
                .getDeclaredMethod("named", Class.class, String.class, String.class);
        named.setAccessible(true);
        named.invoke(null, eventClass, property, "available-at");
    }

    private static PickupDue pickup(Timestamp.Builder due) {
        return PickupDue.newBuilder().setParcelId("1").setDueAt(due).build();
    }
}
