package org.eeoutbox.tests.consumer;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.jspecify.annotations.NullMarked;

/** Consumers that write their effect, end their first call for an event badly, and succeed at the second. */
@NullMarked
public final class Endings {

    private Endings() {}

    /** Only the consumer that the event names acts on it. */
    @Outboxed(aggregate = "ending", type = "ending.asked", channel = "endings")
    public record Asked(@AggregateId String id, String consumer) {}

    @Outboxed(aggregate = "ending", type = "ending.opened", channel = "endings")
    public record Opened(@AggregateId String id) {}

    /** Writes rows to ending_effect in the thread's transaction. */
    @Dependent
    public static class Effects {

        @PersistenceContext
        EntityManager em;

        @Inject
        Calls calls;

        /** Returns whether this is the consumer's first call for the event. */
        boolean write(String id, String consumer) {
            em.createNativeQuery("INSERT INTO ending_effect (id, consumer) VALUES (?, ?)")
                    .setParameter(1, id)
                    .setParameter(2, consumer)
                    .executeUpdate();
            return calls.add(id, consumer) == 1;
        }

        void writeAndFailOnce(Asked event, String consumer, Runnable failure) {
            if (event.consumer().equals(consumer) && write(event.id(), consumer)) {
                failure.run();
            }
        }

        void writeAndThrowOnce(Asked event, String consumer) throws IOException {
            if (event.consumer().equals(consumer) && write(event.id(), consumer)) {
                throw new IOException("not yet");
            }
        }

        void writeAndNackOnce(Message<Asked> message, String consumer) {
            AtomicBoolean fails = new AtomicBoolean();
            writeAndFailOnce(message.getPayload(), consumer, () -> fails.set(true));
            if (fails.get()) {
                message.nack(new IllegalStateException("not yet"));
            } else {
                message.ack();
            }
        }
    }

    /** Consumers are called in the order of their names. */
    @ApplicationScoped
    public static class OpenTransaction {

        @Inject
        Effects effects;

        @Inject
        UserTransaction transaction;

        @Incoming("endings")
        public void first(Opened event) throws Exception {
            transaction.begin();
            if (!effects.write(event.id(), "first")) {
                transaction.commit();
            }
        }

        @Incoming("endings")
        @Idempotent("second")
        public void second(Opened event) {
            effects.write(event.id(), "second");
        }
    }

    @ApplicationScoped
    public static class Bean {

        @Inject
        Effects effects;

        @Resource
        TransactionSynchronizationRegistry registry;

        @Incoming("endings")
        @Transactional
        public void checked(Asked event) throws IOException {
            effects.writeAndThrowOnce(event, "bean-checked");
        }

        @Incoming("endings")
        @Transactional
        public void rollback(Asked event) {
            effects.writeAndFailOnce(event, "bean-rollback", registry::setRollbackOnly);
        }

        @Incoming("endings")
        @Transactional
        @Idempotent("bean-rollback-inbox")
        public void rollbackWithInbox(Asked event) {
            effects.writeAndFailOnce(event, "bean-rollback-inbox", registry::setRollbackOnly);
        }

        @Incoming("endings")
        @Transactional
        public void nack(Message<Asked> message) {
            effects.writeAndNackOnce(message, "bean-nack");
        }

        @Incoming("endings")
        @Idempotent("bean-nack-inbox")
        public void nackWithInbox(Message<Asked> message) {
            effects.writeAndNackOnce(message, "bean-nack-inbox");
        }

        @Incoming("endings")
        @Transactional
        public void error(Asked event) {
            effects.writeAndFailOnce(event, "bean-error", () -> {
                throw new AssertionError("not yet");
            });
        }
    }
}
