package org.eeoutbox.tests.formats;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import shop.avro.Card;
import shop.avro.OrderPlaced;
import shop.avro.PaymentSaved;
import shop.proto.AddressChanged;
import shop.proto.ParcelShipped;

/** Consumes the application's own events, and those of partners that send no CloudEvents attributes. */
@ApplicationScoped
@Transactional
public class Consumers {

    private final AtomicBoolean failed = new AtomicBoolean();

    @PersistenceContext
    EntityManager em;

    @Incoming("orders")
    @Idempotent("billing")
    public void order(OrderPlaced event) {
        em.persist(new Effect("order " + describe(event)));
    }

    @Incoming("partner-orders")
    public void partnerOrder(OrderPlaced event) {
        if (event.getOrderId().toString().equals("flaky") && !failed.getAndSet(true)) {
            throw new IllegalStateException("The first delivery fails.");
        }
        em.persist(new Effect("partner order " + describe(event)));
    }

    @Incoming("parcels")
    public void parcel(ParcelShipped event) {
        em.persist(new Effect("parcel " + describe(event)));
    }

    @Incoming("partner-parcels")
    public void partnerParcel(ParcelShipped event) {
        em.persist(new Effect("partner parcel " + describe(event)));
    }

    @Incoming("payments")
    public void payment(PaymentSaved event) {
        em.persist(new Effect("card " + ((Card) event.getMethod()).getNumber()));
    }

    @Incoming("addresses")
    public void address(AddressChanged event) {
        em.persist(new Effect("address " + event.getStreet()));
    }

    private static String describe(OrderPlaced event) {
        return event.getOrderId() + " " + event.getTotal() + " " + event.getPriority() + " " + event.getCoupon();
    }

    private static String describe(ParcelShipped event) {
        return event.getParcelId() + " " + event.getCarrier() + " " + event.getGrams();
    }
}
