package org.eeoutbox.tests.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.awaitility.core.ConditionFactory;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fallback of the server's Fault Tolerance leaves no key in the inbox, so a parked copy would take effect beside it. */
@NullMarked
@ArquillianTest
@Tag("smoke-payara")
@Tag("guard")
public class SlowFallbackIT {

    private static final Semaphore SERVICE = new Semaphore(0);

    @Outboxed(aggregate = "payment", type = "payment.due", channel = "dues")
    public record Due(@AggregateId String id, boolean slow) {}

    @ApplicationScoped
    public static class Charging {

        @Inject
        Calls calls;

        @Inject
        Receipts receipts;

        @Incoming("dues")
        @Idempotent("charging")
        @Fallback(fallbackMethod = "invoice")
        public void on(Due due) {
            if (due.slow() && calls.add(due.id(), "charging") == 1) {
                SERVICE.acquireUninterruptibly();
                throw new IllegalStateException("The payment service has timed out.");
            }
            receipts.add(due, "charged");
        }

        public void invoice(Due due) {
            receipts.add(due, "invoiced");
        }
    }

    @ApplicationScoped
    public static class Dispatch {

        @Inject
        Receipts receipts;

        @Incoming("dues")
        @Idempotent("dispatch")
        public void on(Due due) {
            receipts.add(due, "dispatched");
        }
    }

    @ApplicationScoped
    @Transactional
    public static class Receipts {

        @PersistenceContext
        EntityManager em;

        public void create() {
            em.createNativeQuery("CREATE TABLE IF NOT EXISTS due_receipt (id varchar(40), name varchar(40))")
                    .executeUpdate();
        }

        public void add(Due due, String name) {
            em.createNativeQuery("INSERT INTO due_receipt VALUES (?, ?)")
                    .setParameter(1, due.id())
                    .setParameter(2, name)
                    .executeUpdate();
        }

        public List<String> of(Due due) {
            List<?> names = em.createNativeQuery("SELECT name FROM due_receipt WHERE id = ?")
                    .setParameter(1, due.id())
                    .getResultList();
            return names.stream().map(String::valueOf).toList();
        }

        public boolean areComplete() {
            return em.createNativeQuery("SELECT 1 FROM outbox_event WHERE channel LIKE 'dues%'"
                            + " UNION ALL SELECT 1 FROM outbox_waiting WHERE channel LIKE 'dues%'")
                    .getResultList()
                    .isEmpty();
        }
    }

    @Inject
    Publishing publishing;

    @Inject
    Receipts receipts;

    @Deployment
    static WebArchive war() {
        return new TestWar()
                .libraries("(?!.*kafka).*")
                .classes(SlowFallbackIT.class, Calls.class, Publishing.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .build();
    }

    @Test
    void anEventWhoseCallFailsSlowlyHasOnlyTheEffectOfItsFallback() {
        ConditionFactory eventually = await().pollInSameThread().atMost(Duration.ofSeconds(90));
        Due slow = new Due(UUID.randomUUID().toString(), true);
        Due sound = new Due(UUID.randomUUID().toString(), false);
        receipts.create();
        publishing.publish(slow);
        eventually.until(SERVICE::hasQueuedThreads);

        // It gets the channel's only thread once the first call has outlasted slow-after.
        publishing.publish(sound);
        eventually.until(() -> receipts.of(sound).size() == 2);
        SERVICE.release();

        eventually.until(receipts::areComplete);
        assertThat(receipts.of(slow)).containsExactlyInAnyOrder("invoiced", "dispatched");
        assertThat(receipts.of(sound)).containsExactlyInAnyOrder("charged", "dispatched");
    }
}
