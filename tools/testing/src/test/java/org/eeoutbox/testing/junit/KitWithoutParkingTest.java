package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(
        beans = Shop.class,
        config = {"outbox.consumer.orders.on-failure=retry", "outbox.consumer.payments.on-failure=retry"})
@Tag("smoke")
class KitWithoutParkingTest {

    @Test
    void parkingCannotBeEnabledIfNoChannelParks(TestOutbox outbox) {
        assertThatThrownBy(outbox::enableParking)
                .hasMessageContaining("on-failure' to 'park' for one of [orders, payments]");
    }
}
