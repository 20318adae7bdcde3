package org.eeoutbox.tests.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;
import shop.proto.Neighbour;
import shop.proto.ParcelLeft;

@OutboxTest(
        config = {
            "outbox.event.\"shop.proto.ParcelLeft\".aggregate=parcel",
            "outbox.event.\"shop.proto.ParcelLeft\".aggregate-id=parcelId",
            "outbox.event.\"shop.proto.ParcelLeft\".type=parcel.left",
            "outbox.event.\"shop.proto.ParcelLeft\".channel=parcels",
            "outbox.event.\"shop.proto.Neighbour\".sensitive=true"
        })
class SensitivePartTest {

    @Inject
    Event<Object> events;

    @Test
    void aClassThatIsNoEventEncryptsTheEventsThatContainIt(TestOutbox outbox) {
        ParcelLeft left = ParcelLeft.newBuilder()
                .setParcelId("1")
                .setNeighbour(Neighbour.newBuilder().setName("secret"))
                .build();
        outbox.inTransaction(() -> events.fire(left));

        assertThat(outbox.committed(ParcelLeft.class)).containsExactly(left);
        assertThat(outbox.committed().get(0).payload().orElseThrow())
                .asString(ISO_8859_1)
                .doesNotContain("secret");
    }
}
