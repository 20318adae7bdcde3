package org.eeoutbox.internal.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@NullMarked
class ParkingChannelTest {

    /** The long ones make names that fit, that lose a part of the consumer, and that lose the separator too. */
    static Stream<String> channels() {
        return Stream.concat(
                Stream.of("orders", "orders@eu"),
                IntStream.of(80, 85, 90, 91, 92, 100).mapToObj("o"::repeat));
    }

    @ParameterizedTest
    @MethodSource("channels")
    void aChannelHasItsConsumersParkedEvents(String channel) {
        String billing = Parking.channel(channel, "billing");

        assertThat(holds(billing, channel)).isTrue();
        assertThat(holds(billing, "payments")).isFalse();
        assertThat(holds(billing, "o")).isFalse();
        assertThat(ParkingChannel.holds(billing, Optional.of(channel), Optional.of("billing")))
                .isTrue();
        assertThat(ParkingChannel.holds(billing, Optional.of(channel), Optional.of("shipping")))
                .isFalse();
    }

    @ParameterizedTest
    @MethodSource("channels")
    void oneConsumersChannelLeadsToNoOthers(String channel) {
        String billing = Parking.channel(channel, "billing");

        for (String other : new String[] {"shipping", "billing-of-the-european-subsidiaries"}) {
            assertThat(holds(Parking.channel(channel, other), billing))
                    .as(other)
                    .isFalse();
            assertThat(holds(billing, Parking.channel(channel, other)))
                    .as(other)
                    .isFalse();
        }
    }

    private static boolean holds(String name, String incoming) {
        return ParkingChannel.holds(name, Optional.of(incoming), Optional.empty());
    }
}
