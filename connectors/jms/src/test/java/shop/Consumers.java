package shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;

/** Two consumers of a topic and one of a queue. */
@ApplicationScoped
public class Consumers {
    public record Step(int number) {}

    private final AtomicInteger calls = new AtomicInteger();

    @PersistenceContext
    EntityManager em;

    @Incoming("news")
    @Idempotent("reader")
    public void read(Step step, EventMetadata event) {
        em.persist(Effect.of(
                "reader", step.number() + " " + event.header("x-region").orElseThrow()));
    }

    /** Reactive Messaging, if there is any, calls this one itself. */
    @Incoming("raw")
    @Transactional
    public void plain(byte[] payload) {
        em.persist(Effect.of("plain", new String(payload, UTF_8)));
    }

    /** Step 3 uses up both attempts, is nacked, and succeeds when the broker redelivers it. */
    @Incoming("work")
    @Idempotent("worker")
    public void work(Step step) {
        em.persist(Effect.of("worker", Integer.toString(step.number())));
        if (step.number() == 3 && calls.incrementAndGet() <= 2) {
            throw new IllegalStateException("Step 3 fails twice.");
        }
    }
}
