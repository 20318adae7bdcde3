package org.eeoutbox.tests.inbox.smallrye;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.tests.inbox.Invoice;
import org.jspecify.annotations.NullMarked;

/** Signatures that only SmallRye's Kafka connector supports. Each writes an invoice with what it received. */
@NullMarked
@ApplicationScoped
public class KafkaConsumers {

    @PersistenceContext
    EntityManager em;

    /** Configured as in docs/topics/consumers.md. */
    @Incoming("documented")
    @Idempotent("documented")
    public void documented(ConsumerRecord<String, String> event) {
        if (event.value().contains("poison")) {
            throw new IllegalArgumentException("Cannot be billed");
        }
        String type = new String(event.headers().lastHeader("ce_type").value(), UTF_8);
        em.persist(new Invoice(type + " " + event.value()));
    }

    /** The connector's own CloudEvents support is left on. */
    @Incoming("defaults")
    @Idempotent("defaults")
    public void defaults(ConsumerRecord<String, String> event) {
        em.persist(new Invoice(event.value()));
    }

    /** As above; the value of a structured event is then a Vert.x JSON object. */
    @Incoming("untyped")
    @Idempotent("untyped")
    public void untyped(ConsumerRecord<?, ?> event) {
        em.persist(new Invoice(event.value().toString()));
    }
}
