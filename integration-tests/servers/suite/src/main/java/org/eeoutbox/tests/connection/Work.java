package org.eeoutbox.tests.connection;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** Writes a row, fires an event, does something to the connection, and writes another row. */
@ApplicationScoped
public class Work {

    /** What a call does between its two rows. */
    public enum Action {
        NONE,
        THROW_ONCE,
        COMMIT,
        SQL_COMMIT,
        COMMIT_AND_THROW,
        COMMIT_AND_NOTIFY,
        ROLLBACK,
        SQL_ROLLBACK,
        CLOSE,
        AUTO_COMMIT,
        DDL,
        PROCEDURE,
        CAUGHT_DUPLICATE_AND_PROCEDURE,
        /** Commits, and returns when it is interrupted. */
        SLOW_PROCEDURE,
        /** Ignores interrupts until {@link Work#endHang}. */
        HANG,
        HANG_AND_COMMIT
    }

    public record Step(String id, Action action) {}

    @Outboxed(aggregate = "step", type = "fired", channel = "fired")
    public record Fired(@AggregateId String step) {}

    record Notice() {}

    private final Set<String> thrown = ConcurrentHashMap.newKeySet();
    private final Map<String, Object> firstTransactions = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> hangs = new ConcurrentHashMap<>();
    private final Set<String> interrupted = ConcurrentHashMap.newKeySet();

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource dataSource;

    @Resource
    TransactionSynchronizationRegistry registry;

    @Inject
    Event<Fired> fired;

    @Inject
    Event<Notice> notice;

    public void endHang(String step) {
        hang(step).countDown();
    }

    public boolean wasInterrupted(String step) {
        return interrupted.contains(step);
    }

    private CountDownLatch hang(String step) {
        return hangs.computeIfAbsent(step, any -> new CountDownLatch(1));
    }

    /** Whether the first calls of two events were in one batch. */
    public boolean sharedATransaction(String step, String other) {
        return firstTransactions.containsKey(step)
                && firstTransactions.get(step).equals(firstTransactions.get(other));
    }

    public void run(Step step) throws Exception {
        if (registry.getResource(Work.class) == null) {
            registry.putResource(Work.class, UUID.randomUUID());
        }
        firstTransactions.putIfAbsent(step.id(), registry.getResource(Work.class));
        insert(step.id() + " before");
        fired.fire(new Fired(step.id()));
        try (Connection connection = dataSource.getConnection();
                Statement sql = connection.createStatement()) {
            act(step, connection, sql);
        }
        insert(step.id() + " after");
    }

    private void act(Step step, Connection connection, Statement sql) throws SQLException {
        switch (step.action()) {
            case NONE -> {}
            case THROW_ONCE -> {
                if (thrown.add(step.id())) {
                    throw new IllegalStateException("The first call fails.");
                }
            }
            case COMMIT -> connection.commit();
            case SQL_COMMIT -> sql.execute("COMMIT");
            case COMMIT_AND_THROW -> {
                sql.execute("COMMIT");
                throw new IllegalStateException("The call fails after its commit.");
            }
            case COMMIT_AND_NOTIFY -> {
                sql.execute("COMMIT");
                notice.fire(new Notice());
            }
            case ROLLBACK -> {
                insertDuplicate(sql);
                connection.rollback();
            }
            case SQL_ROLLBACK -> sql.execute("ROLLBACK");
            case CLOSE -> connection.close();
            case AUTO_COMMIT -> connection.setAutoCommit(true);
            case DDL -> sql.execute("TRUNCATE TABLE step_scratch");
            case PROCEDURE -> sql.execute("CALL step_commit()");
            case CAUGHT_DUPLICATE_AND_PROCEDURE -> {
                insertDuplicate(sql);
                sql.execute("CALL step_commit()");
            }
            case SLOW_PROCEDURE -> {
                sql.execute("COMMIT");
                awaitInterrupt(new CountDownLatch(1));
            }
            case HANG, HANG_AND_COMMIT -> {
                while (awaitInterrupt(hang(step.id()))) {
                    interrupted.add(step.id());
                }
                if (step.action() == Action.HANG_AND_COMMIT) {
                    sql.execute("COMMIT");
                }
            }
        }
    }

    void observe(@Observes(during = TransactionPhase.AFTER_COMPLETION) Notice event) {}

    private static boolean awaitInterrupt(CountDownLatch unlessReleased) {
        try {
            unlessReleased.await();
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }

    private static void insertDuplicate(Statement sql) {
        try {
            sql.execute("INSERT INTO step_unique VALUES (1)");
        } catch (SQLException expected) {
            // The row exists, which is all that the consumer wants.
        }
    }

    public void insert(String effect) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("INSERT INTO step_effect VALUES ('" + effect + "')");
        }
    }
}
