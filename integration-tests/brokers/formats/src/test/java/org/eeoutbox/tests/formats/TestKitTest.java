package org.eeoutbox.tests.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;
import shop.avro.Card;
import shop.avro.OrderPlaced;
import shop.avro.PaymentSaved;
import shop.proto.AddressChanged;
import shop.proto.ParcelShipped;

/** Generated classes through the real capture, relay and local delivery. */
@OutboxTest(config = "outbox.event.\"shop.avro.OrderPlaced\".version=2")
class TestKitTest {

    @Inject
    Event<Object> events;

    @Inject
    Outbox rows;

    @PersistenceContext
    EntityManager em;

    @Test
    void firedAndReceivedEventsReachTheirConsumers(TestOutbox outbox) {
        outbox.inTransaction(() -> {
            events.fire(Shop.order("1", "spring"));
            events.fire(Shop.parcel("2"));
        });
        assertThatThrownBy(() -> outbox.inTransaction(() -> events.fire(Shop.order("incomplete", null))))
                .isInstanceOf(OutboxPayloadException.class);
        outbox.relay();
        outbox.receive("partner-orders", Shop.order("3", "spring"));
        outbox.receive("partner-parcels", Shop.parcel("4"));

        assertThat(outbox.published())
                .extracting(message -> message.aggregateId() + " " + message.contentType())
                .containsExactlyInAnyOrder("1 application/avro", "2 application/protobuf");
        assertThat(outbox.published(OrderPlaced.class)).containsExactly(Shop.order("1", "spring"));
        assertThat(outbox.published(ParcelShipped.class)).containsExactly(Shop.parcel("2"));
        assertThat(effects())
                .containsExactlyInAnyOrder(
                        "order 1 19.99 EXPRESS spring",
                        "parcel 2 post 250",
                        "partner order 3 19.99 EXPRESS spring",
                        "partner parcel 4 post 250");
    }

    @Test
    void rowsOfAnEarlierDeploymentAreReadWithTodaysClasses(TestOutbox outbox) throws Exception {
        OutboxMessage order = OutboxMessage.about("order", "1")
                .type("order.placed")
                .channel("orders")
                .contentType("application/avro")
                .payload(Versions.container(Versions.earlierOrder("1")))
                .build();
        OutboxMessage parcel = OutboxMessage.about("parcel", "2")
                .type("parcel.shipped")
                .channel("parcels")
                .contentType("application/protobuf")
                .payload(Versions.earlierParcel("2").toByteArray())
                .build();
        outbox.inTransaction(() -> List.of(order, parcel).forEach(rows::append));
        outbox.relay();

        assertThat(effects()).containsExactlyInAnyOrder("order 1 19.99 EXPRESS none", "parcel 2 post 0");
    }

    @Test
    void sensitiveEventsAreEncryptedByAMarkInTheSchemaOrInTheConfiguration(TestOutbox outbox) {
        PaymentSaved payment = new PaymentSaved("ann", new Card("secret-4111"));
        AddressChanged address = AddressChanged.newBuilder()
                .setCustomerId("ann")
                .setStreet("secret-street")
                .build();
        outbox.inTransaction(() -> List.of(payment, address).forEach(events::fire));
        outbox.relay();

        assertThat(outbox.published()).hasSize(2).allSatisfy(message -> {
            assertThat(message.contentType()).isEqualTo(AesGcmProtector.CONTENT_TYPE);
            assertThat(message.payload().orElseThrow()).asString(ISO_8859_1).doesNotContain("secret");
        });
        assertThat(outbox.published(PaymentSaved.class)).containsExactly(payment);
        assertThat(outbox.published(AddressChanged.class)).containsExactly(address);
        assertThat(effects()).containsExactlyInAnyOrder("card secret-4111", "address secret-street");
    }

    private List<String> effects() {
        return em.createQuery("SELECT e.description FROM Effect e", String.class)
                .getResultList();
    }
}
