package org.eeoutbox.tests.inbox;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** Consumers that write a row, meet an SQL error, and return. Each takes the event type that has its name. */
@NullMarked
@ApplicationScoped
public class Catchers {

    static final String CHANNEL = "catching";
    static final String ACCEPTING = "catching-accepted";
    static final String BATCHES = "catching-batches";

    /** What a consumer meets after its write. */
    public enum Trouble {
        NONE,
        DUPLICATE,
        DUPLICATE_IN_SAVEPOINT,
        DUPLICATE_IN_OBSERVER,
        DUPLICATE_IN_OTHER_SOURCE,
        NONE_IN_OTHER_SOURCE,
        QUERY_TIMEOUT,
        DEADLOCK,
        IMPLICIT_COMMIT
    }

    /** The event. Its effect is a row with its id. */
    public record Task(String id, Trouble trouble) {}

    record Late(Optional<Connection> connection) {}

    @Inject
    Work work;

    @Incoming(BATCHES)
    @Idempotent("catching-in-batches")
    public void inBatches(@ConsumedEvent(type = "idempotent") Task task) throws Exception {
        work.run(task);
    }

    @Incoming(ACCEPTING)
    @Idempotent("catching-on-accepting-channel")
    public void idempotentAccepted(@ConsumedEvent(type = "idempotent") Task task) throws Exception {
        work.run(task);
    }

    @Incoming(ACCEPTING)
    @Transactional
    public void transactionalAccepted(@ConsumedEvent(type = "transactional") Task task) throws Exception {
        work.run(task);
    }

    @Incoming(CHANNEL)
    @Idempotent("catching")
    public void idempotent(@ConsumedEvent(type = "idempotent") Task task) throws Exception {
        work.run(task);
    }

    @Incoming(CHANNEL)
    @Transactional
    public void transactional(@ConsumedEvent(type = "transactional") Task task) throws Exception {
        work.run(task);
    }

    @Incoming(CHANNEL)
    @Transactional
    @Idempotent("catching-both")
    public void both(@ConsumedEvent(type = "both") Task task) throws Exception {
        work.run(task);
    }

    @Incoming(CHANNEL)
    @Transactional
    @Idempotent("catching-accepted")
    public void accepted(@ConsumedEvent(type = "accepted") Task task) throws Exception {
        work.run(task);
    }

    @Incoming(CHANNEL)
    @Transactional
    public void twoSources(@ConsumedEvent(type = "two-sources") Task task) throws Exception {
        work.run(task);
    }

    /** As a connector calls it. */
    @Idempotent("catching-messages")
    public CompletionStage<Void> message(Message<ConsumerRecord<String, String>> message) throws Exception {
        work.run(new Task(message.getPayload().value(), Trouble.DUPLICATE));
        return message.ack();
    }

    /** What they all do. */
    @ApplicationScoped
    public static class Work {

        private static final String DUPLICATE = "INSERT INTO caught_lock VALUES ('a', 0)";

        private final Map<String, Queue<CyclicBarrier>> rivals = new ConcurrentHashMap<>();

        @Resource(lookup = "java:comp/env/jdbc/outbox-test")
        DataSource dataSource;

        @Resource(lookup = "java:comp/env/jdbc/outbox-single")
        DataSource otherSource;

        @PersistenceContext
        EntityManager em;

        @Inject
        Event<Late> late;

        /** Adds a rival for one more of the task's calls. That call passes the barrier when it has locked row a, and then asks for row b. */
        public CyclicBarrier rivalOf(String id) {
            CyclicBarrier rival = new CyclicBarrier(2);
            rivalsOf(id).add(rival);
            return rival;
        }

        private Queue<CyclicBarrier> rivalsOf(String id) {
            return rivals.computeIfAbsent(id, any -> new ConcurrentLinkedQueue<>());
        }

        public void run(Task task) throws Exception {
            DataSource source = task.trouble().name().endsWith("OTHER_SOURCE") ? otherSource : dataSource;
            try (Connection connection = source.getConnection();
                    Statement sql = connection.createStatement()) {
                if (task.trouble() == Trouble.IMPLICIT_COMMIT) {
                    sql.execute("CREATE TABLE IF NOT EXISTS caught_scratch (id integer)");
                }
                sql.execute("INSERT INTO caught_effect VALUES ('" + task.id() + "')");
                switch (task.trouble()) {
                    case DUPLICATE, DUPLICATE_IN_OTHER_SOURCE -> attempt(sql, DUPLICATE);
                    case DUPLICATE_IN_SAVEPOINT -> {
                        sql.execute("SAVEPOINT own");
                        attempt(sql, DUPLICATE);
                        sql.execute("ROLLBACK TO SAVEPOINT own");
                    }
                    case DUPLICATE_IN_OBSERVER -> late.fire(new Late(providersConnection()));
                    case QUERY_TIMEOUT -> timeOut();
                    case DEADLOCK -> deadlock(sql, task);
                    case NONE, NONE_IN_OTHER_SOURCE, IMPLICIT_COMMIT -> {}
                }
            }
        }

        /** CDI logs the exception, and goes on to commit. */
        void observe(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Late event) throws SQLException {
            try (Connection own = event.connection().isEmpty() ? dataSource.getConnection() : null;
                    Statement sql = event.connection().orElse(own).createStatement()) {
                sql.execute(DUPLICATE);
            }
        }

        /** During the commit, Payara's data source gives a connection outside the transaction. */
        private Optional<Connection> providersConnection() {
            return em.getDelegate().getClass().getName().startsWith("org.eclipse.")
                    ? Optional.of(em.unwrap(Connection.class))
                    : Optional.empty();
        }

        private void timeOut() {
            try {
                em.createNativeQuery("SELECT 1 FROM pg_sleep(60)")
                        .setHint("jakarta.persistence.query.timeout", 1000)
                        .getResultList();
            } catch (PersistenceException e) {
                // It goes on without the result.
            }
        }

        private void deadlock(Statement sql, Task task) throws Exception {
            CyclicBarrier rival = rivalsOf(task.id()).poll();
            if (rival != null) {
                sql.execute("UPDATE caught_lock SET n = n + 1 WHERE id = 'a'");
                rival.await(60, TimeUnit.SECONDS);
                attempt(sql, "UPDATE caught_lock SET n = n + 1 WHERE id = 'b'");
            }
            sql.execute("INSERT INTO caught_effect VALUES ('" + task.id() + " after')");
        }

        private static void attempt(Statement sql, String statement) {
            try {
                sql.execute(statement);
            } catch (SQLException e) {
                // It takes the error for harmless.
            }
        }
    }
}
