package org.eeoutbox.tests.inbox;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** Consumers that write through a plain data source. Each typed one takes the event type that has its name. */
@NullMarked
@ApplicationScoped
public class JdbcConsumers {

    static final String CHANNEL = "jdbc";
    static final String BATCH_CHANNEL = "jdbc-batches";
    static final String BROKER_CHANNEL = "jdbc-broker";

    @Inject
    Rows rows;

    @Inject
    Event<Job> jobs;

    /** What the typed consumers receive. */
    public record Job(String id, boolean failsOnce) {}

    @Incoming(CHANNEL)
    @Idempotent("jdbc-idempotent")
    public void idempotent(@ConsumedEvent(type = "idempotent") Job job) {
        rows.write(job);
    }

    @Incoming(CHANNEL)
    @Transactional
    public void transactional(@ConsumedEvent(type = "transactional") Job job) {
        rows.write(job);
    }

    @Incoming(CHANNEL)
    @Transactional
    @Idempotent("jdbc-both")
    public void both(@ConsumedEvent(type = "both") Job job) {
        rows.write(job);
    }

    @Incoming(BATCH_CHANNEL)
    @Idempotent("jdbc-batch")
    public void batch(@ConsumedEvent(type = "batch") Job job) {
        rows.write(job);
    }

    @Incoming(CHANNEL)
    public void service(@ConsumedEvent(type = "service") Job job) {
        rows.writeInTransaction(job);
    }

    @Incoming(CHANNEL)
    @Idempotent("jdbc-new")
    public void failureInNewTransaction(@ConsumedEvent(type = "new") Job job) {
        rows.writeInNewTransaction(job);
    }

    @Incoming(CHANNEL)
    @Idempotent("jdbc-suspending")
    public void suspending(@ConsumedEvent(type = "suspending") Job job) {
        rows.insert(job.id() + " before");
        rows.writeInNewTransaction(new Job(job.id() + " new", false));
        rows.insertWithoutTransaction(job.id() + " none");
        rows.write(job);
    }

    /** Consumers of one event are called in the order of their names, on one thread. */
    @Incoming(CHANNEL)
    @Transactional
    public void observed(@ConsumedEvent(type = "observed") Job job) {
        jobs.fire(job);
    }

    void suspendDuringCompletion(@Observes(during = TransactionPhase.BEFORE_COMPLETION) Job job) {
        rows.insertWithoutTransaction(job.id() + " observer");
    }

    @Incoming(CHANNEL)
    public void withoutTransaction(@ConsumedEvent(type = "observed") Job job) {
        rows.insert(job.id());
    }

    /** A failure would stop the channel, so this notes whether another transaction can see its row. */
    @Incoming(BROKER_CHANNEL)
    @Idempotent("jdbc-broker")
    public CompletionStage<Void> fromTheBroker(Message<String> message) {
        String id = message.getPayload();
        rows.insert(id);
        rows.insert(id + (rows.countInNewTransaction(id) == 0 ? " isolated" : " visible"));
        try {
            rows.writeInNewTransaction(new Job(id + " new", true));
        } catch (IllegalArgumentException e) {
            rows.insert(id + " failed");
        }
        return message.ack();
    }

    /** The table jdbc_effect, which has no key. */
    @ApplicationScoped
    public static class Rows {

        private final Set<String> failed = ConcurrentHashMap.newKeySet();

        @Resource(lookup = "java:comp/env/jdbc/outbox-test")
        DataSource dataSource;

        public void write(Job job) {
            insert(job.id());
            if (job.failsOnce() && failed.add(job.id())) {
                throw new IllegalArgumentException("The first call fails");
            }
        }

        @Transactional
        public void writeInTransaction(Job job) {
            write(job);
        }

        @Transactional(TxType.REQUIRES_NEW)
        public void writeInNewTransaction(Job job) {
            write(job);
        }

        @Transactional(TxType.NOT_SUPPORTED)
        public void insertWithoutTransaction(String id) {
            insert(id);
        }

        public void insert(String id) {
            try (Connection connection = dataSource.getConnection();
                    PreparedStatement insert = connection.prepareStatement("INSERT INTO jdbc_effect VALUES (?)")) {
                insert.setString(1, id);
                insert.executeUpdate();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }

        @Transactional(TxType.REQUIRES_NEW)
        public int countInNewTransaction(String id) {
            try (Connection connection = dataSource.getConnection();
                    PreparedStatement query =
                            connection.prepareStatement("SELECT COUNT(*) FROM jdbc_effect WHERE id = ?")) {
                query.setString(1, id);
                try (ResultSet row = query.executeQuery()) {
                    row.next();
                    return row.getInt(1);
                }
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
