package extras;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Observes an event, and catches what {@code fire} throws. */
@ApplicationScoped
public class Reviews extends Parcels.Recorder {

    @Outboxed(aggregate = "parcel", type = "submitted", channel = "parcels")
    public record Submitted(@AggregateId String id, List<String> notes) {}

    public interface Audited {}

    @Outboxed(aggregate = "parcel", type = "settled", channel = "parcels")
    public interface Settlement {
        @AggregateId
        String id();
    }

    public record CardSettlement(String id) implements Settlement, Audited {}

    @Inject
    Event<Object> events;

    @Transactional
    void submit(String id) {
        record("author", id, 0);
        try {
            events.fire(
                    switch (id) {
                        case "refused" -> new Parcels.Sent(null, 1);
                        case "audit" -> new CardSettlement(id);
                        default -> new Submitted(id, new ArrayList<>());
                    });
        } catch (RuntimeException e) {
            record("caught", id, 0);
        }
    }

    void audit(@Observes @Priority(Integer.MIN_VALUE) Audited event) {
        throw new IllegalStateException("Declined by the audit");
    }

    void first(@Observes @Priority(Integer.MIN_VALUE) Submitted event) {
        review("first", event);
    }

    void plain(@Observes Submitted event) {
        try {
            throw new IllegalStateException("The observer handles this one itself.");
        } catch (IllegalStateException handled) {
            review("plain", event);
        }
    }

    private void hidden(@Observes @Priority(3000) Submitted event) {
        review("private", event);
    }

    static void last(Reviews reviews, @Observes @Priority(Integer.MAX_VALUE) Submitted event) {
        reviews.review("last", event);
    }

    void review(String observer, Submitted event) {
        if (event.id().equals(observer)) {
            throw new IllegalStateException("Declined by " + observer);
        }
        event.notes().add(observer);
        events.fire(new Parcels.Sent(event.id(), event.notes().size()));
    }

    @Incoming("parcels")
    @Idempotent("reviewer")
    void on(Submitted event) {
        record(String.join("-", event.notes()), event.id(), 0);
    }
}
