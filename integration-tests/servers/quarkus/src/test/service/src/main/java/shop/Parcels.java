package shop;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.opentelemetry.api.trace.Span;
import io.quarkus.jackson.ObjectMapperCustomizer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.Outboxed;
import org.eeoutbox.PermanentFailureException;

@ApplicationScoped
@Path("parcels")
public class Parcels {
    @Outboxed(aggregate = "parcel", type = "sent", channel = "parcels")
    public record Sent(@AggregateId String parcelId, int number, @JsonIgnore String secret) {}

    /** Only the configuration of the run makes it an event. */
    public record Weighed(String id) {}

    @Entity(name = "effect")
    public static class Effect {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        public long id;

        public String aggregate;
        public int number;
        public String trace;
    }

    @Singleton
    public static class Names implements ObjectMapperCustomizer {
        @Override
        public void customize(ObjectMapper mapper) {
            mapper.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        }
    }

    @Inject
    EntityManager em;

    @Inject
    Event<Object> events;

    @Inject
    Outbox outbox;

    /** Returns the request's trace. */
    @POST
    @Transactional
    public String send(@FormParam("id") String ids, @FormParam("number") int number) {
        for (String id : ids.split(",")) {
            events.fire(new Sent(id, number, "hidden"));
        }
        return Span.current().getSpanContext().getTraceId();
    }

    @POST
    @Path("weigh")
    @Transactional
    public void weigh(@FormParam("id") String id) {
        events.fire(new Weighed(id));
    }

    @POST
    @Path("append")
    @Transactional
    public void append(@FormParam("channel") String channel) {
        outbox.append(OutboxMessage.about("parcel", "on-" + channel).channel(channel).type("note").json("{}").build());
    }

    @Incoming("parcels")
    @Idempotent("carrier")
    void on(Sent parcel) {
        if (parcel.number() < 0) {
            throw new PermanentFailureException("No such number");
        }
        record(parcel.parcelId(), parcel.number());
    }

    @Incoming("audit")
    @Incoming("billing")
    @Transactional
    void note(String json, EventMetadata event) {
        record(event.attribute("partitionkey").orElseThrow(), 1);
    }

    private void record(String aggregate, int number) {
        Effect effect = new Effect();
        effect.aggregate = aggregate;
        effect.number = number;
        effect.trace = Span.current().getSpanContext().getTraceId();
        em.persist(effect);
    }
}
