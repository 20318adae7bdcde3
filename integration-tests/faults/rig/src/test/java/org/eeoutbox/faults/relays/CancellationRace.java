package org.eeoutbox.faults.relays;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.jpa.capture.ScheduledRows;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.relay.engine.Relay;
import org.junit.jupiter.api.Test;

/** Transactions at the database's default isolation level cancel events around their due time, while two relays poll. */
abstract class CancellationRace extends RelaysFixture {

    private static final String TYPE = "payment.overdue";
    private static final int THREADS = 4;
    private static final int COMMITTED = 10_000;

    /** Each group of events has one more, whose cancellation is rolled back. */
    private static final int GROUP = 10;

    private final Schema schema = new Schema(database(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
    private final Set<String> inTime = ConcurrentHashMap.newKeySet();
    private final Set<String> tooLate = ConcurrentHashMap.newKeySet();
    private final Set<String> rolledBack = ConcurrentHashMap.newKeySet();

    @Test
    void eachEventIsEitherPublishedOrReportedAsCancelled() throws InterruptedException, ExecutionException {
        topic.answerAfter(2);
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(THREADS + 2);
        List<Future<?>> polls = new ArrayList<>();
        try {
            for (Relay relay : List.of(relay("one"), relay("two"))) {
                relay.start();
                polls.add(threads.scheduleWithFixedDelay(relay::heartbeat, 0, 10, TimeUnit.MILLISECONDS));
            }
            Callable<Object> application = this::scheduleAndCancel;
            for (Future<Object> done : threads.invokeAll(Collections.nCopies(THREADS, application))) {
                done.get();
            }
            drained();
        } finally {
            polls.forEach(poll -> poll.cancel(false));
            threads.shutdown();
        }
        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();

        Set<String> sent = topic.sends().stream()
                .map(send -> send.event().message().aggregateId())
                .collect(toSet());
        Set<String> expected = new HashSet<>(tooLate);
        expected.addAll(rolledBack);
        System.out.printf(
                "%s: %d in time, %d too late, %d rolled back, sends %s%n",
                schema.dialect().name(), inTime.size(), tooLate.size(), rolledBack.size(), topic.shares());
        assertThat(inTime.size() + tooLate.size()).isEqualTo(COMMITTED);
        assertThat(inTime).as("in time").isNotEmpty().noneMatch(sent::contains);
        assertThat(tooLate).as("too late").isNotEmpty();
        assertThat(sent).isEqualTo(expected);
        assertThat(topic.shares()).containsOnlyKeys("one", "two");
    }

    /** The due times of a group are spread over the time that the last one took, so they race on a machine of any speed. */
    private Object scheduleAndCancel() throws SQLException {
        try (Connection connection = database().getConnection()) {
            connection.setAutoCommit(false);
            long millis = 20;
            for (int group = 0; group < COMMITTED / GROUP / THREADS; group++) {
                long start = System.nanoTime();
                List<String> ids = schedule(schema.context().on(connection), millis);
                connection.commit();
                int undone = ThreadLocalRandom.current().nextInt(ids.size());
                for (int i = 0; i < ids.size(); i++) {
                    cancel(connection, ids.get(i), i == undone);
                }
                millis = Math.min(1_000, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
            }
            connection.setAutoCommit(true);
        }
        return this;
    }

    private static List<String> schedule(Sql sql, long millis) throws SQLException {
        List<String> ids = new ArrayList<>();
        for (int i = 0; i <= GROUP; i++) {
            UUID id = UUID.randomUUID();
            sql.update(
                    "INSERT INTO outbox_waiting (channel, shard, id, aggregatetype, aggregateid, type, schema_version,"
                            + " content_type, occurred_at, reason, available_at) VALUES (?, ?, ?, 'order', ?, ?, 1,"
                            + " 'text/plain', CURRENT_TIMESTAMP, ?, "
                            + sql.syntax().later() + ")",
                    CHANNEL,
                    ScheduledEvents.SHARD,
                    id,
                    id.toString(),
                    TYPE,
                    Waiting.SCHEDULED,
                    ThreadLocalRandom.current().nextLong(millis + 1));
            ids.add(id.toString());
        }
        return ids;
    }

    private void cancel(Connection connection, String id, boolean undo) throws SQLException {
        // At REPEATABLE READ, the business work before and after makes the snapshot stale and keeps the lock.
        Sql.verbatim(connection).exists("SELECT 1 FROM outbox_channel");
        work();
        int cancelled = new ScheduledRows(new TransactionSql.ByConnection(connection), schema)
                .delete(new AggregateKey(CHANNEL, "order", id), TYPE);
        work();
        if (undo) {
            connection.rollback();
            rolledBack.add(id);
        } else {
            connection.commit();
            (cancelled > 0 ? inTime : tooLate).add(id);
        }
    }

    private static void work() {
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(1_500_000));
    }
}
