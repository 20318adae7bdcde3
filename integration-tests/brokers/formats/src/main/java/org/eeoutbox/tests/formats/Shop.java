package org.eeoutbox.tests.formats;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.math.BigDecimal;
import java.time.Instant;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import shop.avro.Card;
import shop.avro.OrderCancelled;
import shop.avro.OrderPlaced;
import shop.avro.PaymentSaved;
import shop.avro.Priority;
import shop.proto.ParcelShipped;

/** Fires events, each request in one transaction. */
@Path("/")
@ApplicationScoped
@Transactional
public class Shop {

    @Inject
    Event<Object> events;

    @Inject
    Event<PaymentSaved> payments;

    @Inject
    Outbox outbox;

    static OrderPlaced order(String id, String coupon) {
        return new OrderPlaced(id, new BigDecimal("19.99"), Instant.EPOCH, Priority.EXPRESS, coupon);
    }

    static ParcelShipped parcel(String id) {
        return ParcelShipped.newBuilder()
                .setParcelId(id)
                .setCarrier("post")
                .setGrams(250)
                .build();
    }

    @GET
    @Path("ready")
    public void ready() {}

    @POST
    @Path("orders/{id}")
    public void place(@PathParam("id") String id) {
        events.fire(order(id, "spring"));
    }

    @POST
    @Path("orders/{id}/cancel-and-place-again")
    public void cancelAndPlaceAgain(@PathParam("id") String id) {
        events.fire(order(id, "first"));
        events.fire(new OrderCancelled(id));
        events.fire(order(id, "second"));
        events.fire(order(id + "-neighbour", "spring"));
    }

    @POST
    @Path("orders/{id}/times/{count}")
    public void placeMany(@PathParam("id") String id, @PathParam("count") int count) {
        for (int i = 0; i < count; i++) {
            events.fire(order(id + "-" + i % 100, "bulk"));
        }
    }

    /** Stores the row that an earlier deployment would have left. */
    @POST
    @Path("orders/{id}/stored")
    public void store(@PathParam("id") String id, byte[] payload) {
        outbox.append(OutboxMessage.about("order", id)
                .type("order.placed")
                .channel("orders")
                .contentType("application/avro")
                .payload(payload)
                .build());
    }

    @POST
    @Path("parcels/{id}")
    public void ship(@PathParam("id") String id) {
        events.fire(parcel(id));
    }

    @POST
    @Path("cards/{number}")
    public void saveCard(@PathParam("number") String number) {
        payments.fire(new PaymentSaved("ann", new Card(number)));
    }
}
