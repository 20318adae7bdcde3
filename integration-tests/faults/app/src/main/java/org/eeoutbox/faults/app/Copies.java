package org.eeoutbox.faults.app;

import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** The second link of the chain: each event of the ledger has an effect, and another event tells of it. */
@ApplicationScoped
public class Copies {

    private final Jsonb jsonb = JsonbBuilder.create();

    @PersistenceContext
    EntityManager em;

    @Inject
    Event<Copied> copied;

    /** Fails only while the database is away. */
    @Incoming("entries")
    @Blocking
    @Retry(maxRetries = -1, maxDuration = 86_400_000, delay = 200)
    @Idempotent("copies")
    public void copy(ConsumerRecord<String, byte[]> event) {
        apply(jsonb.fromJson(new String(event.value(), StandardCharsets.UTF_8), Posting.Line.class));
    }

    /** The same as a typed consumer, for any connector. At most one of the two channels is enabled. */
    @Incoming("typed-entries")
    @Idempotent("typed-copies")
    public void copyTyped(Posting.Line entry) {
        apply(entry);
    }

    private void apply(Posting.Line entry) {
        em.persist(new Effect(entry.key, entry.account));
        copied.fire(new Copied(entry.account, entry.key));
    }
}
