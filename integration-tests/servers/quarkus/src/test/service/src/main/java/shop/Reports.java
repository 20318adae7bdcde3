package shop;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.narayana.jta.runtime.TransactionConfiguration;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Consumers whose calls take three seconds. */
@Path("reports")
public class Reports {
    @Outboxed(aggregate = "report", type = "ordered", channel = "reports")
    public record Ordered(@AggregateId String id) {}

    @Inject
    Event<Ordered> ordered;

    @POST
    @Transactional
    @TransactionConfiguration(timeout = 600)
    public void order() {
        ordered.fire(new Ordered("yearly"));
    }

    public abstract static class Writer {
        @Inject
        EntityManager em;

        void write(String name) {
            em.createNativeQuery("INSERT INTO effect (aggregate, number) SELECT ?, 1 FROM pg_sleep(3)")
                    .setParameter(1, name)
                    .executeUpdate();
        }
    }

    public static class WithInbox extends Writer {
        @Incoming("reports")
        @Idempotent("inbox")
        void on(Ordered event) {
            write("inbox");
        }
    }

    public static class WithTransaction extends Writer {
        @Incoming("reports")
        @Transactional
        void on(Ordered event) {
            write("transaction");
        }
    }

    public static class Mandatory extends Writer {
        @Incoming("reports")
        @Idempotent("mandatory")
        @Transactional(Transactional.TxType.MANDATORY)
        void on(Ordered event) {
            write("mandatory");
        }
    }

    public static class OwnTimeout extends Writer {
        @Incoming("reports")
        @Idempotent("own")
        @Transactional
        @TransactionConfiguration(timeout = 1)
        void on(Ordered event) throws InterruptedException {
            while (QuarkusTransaction.getStatus() != Status.STATUS_ROLLEDBACK) {
                Thread.sleep(20);
            }
        }
    }
}
