package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxMessageException;
import org.junit.jupiter.api.Test;

class ZeroIdTest {

    record Primitive(@AggregateId long id) {}

    record OrderId(int value) {}

    record Wrapped(@AggregateId OrderId id) {}

    record Boxed(@AggregateId Long id) {}

    record Till(@AggregateId(allowZero = true) int number) {}

    record OfTill(@AggregateId Till till) {}

    record Text(@AggregateId String id) {}

    @Test
    void anIntegerZeroIsRefused() {
        assertThatThrownBy(() -> check(new Primitive(0), "0"))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContainingAll("Primitive", "em.flush()");
        assertThatThrownBy(() -> check(new Wrapped(new OrderId(0)), "0"))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContaining("Wrapped");
        assertThatThrownBy(() -> check(new Boxed(0L), "0"))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContainingAll("Boxed", "allowZero");
    }

    @Test
    void anIdThatWasAssignedIsAccepted() {
        check(new Primitive(10), "10");
        check(new Till(0), "0");
        check(new OfTill(new Till(0)), "0");
        check(new Text("0"), "0");
    }

    private static void check(Object event, String expected) {
        AggregateIdAccessor accessor = AggregateIdAccessor.of(event.getClass());
        assertThat(accessor.idOf(event)).isEqualTo(expected);
        accessor.checkAssigned(expected, event.getClass());
    }
}
