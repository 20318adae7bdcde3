package shop;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Two channels that compete for one queue, as two nodes do. Step 3 fails twice. */
@ApplicationScoped
public class Workers {
    public record Step(int number) {}

    private final AtomicInteger calls = new AtomicInteger();

    @PersistenceContext
    EntityManager em;

    @Incoming("first")
    @Idempotent("first")
    public void first(Step step) {
        work(step);
    }

    @Incoming("second")
    @Idempotent("second")
    public void second(Step step) {
        work(step);
    }

    private void work(Step step) {
        em.persist(Effect.of("worker", Integer.toString(step.number())));
        if (step.number() == 3 && calls.incrementAndGet() <= 2) {
            throw new IllegalStateException("Step 3 fails twice.");
        }
    }
}
