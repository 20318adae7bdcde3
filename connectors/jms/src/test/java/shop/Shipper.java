package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;

/** One parcel's step always fails, and another's takes longer than the JMS transaction may. */
@ApplicationScoped
public class Shipper {
    public record Step(int number) {}

    @PersistenceContext
    EntityManager em;

    @Incoming("parcels")
    @Idempotent("shipper")
    public void ship(Step step, EventMetadata event) throws InterruptedException {
        String detail = event.aggregateId().orElseThrow() + " " + step.number();
        if (detail.equals("parcel0 2")) {
            throw new IllegalStateException("No such address.");
        }
        if (detail.equals("parcel1 2")) {
            Thread.sleep(8_000);
        }
        em.persist(Effect.of("shipper", detail));
    }
}
