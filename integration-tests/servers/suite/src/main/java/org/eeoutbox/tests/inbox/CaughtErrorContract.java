package org.eeoutbox.tests.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.transaction.RollbackException;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.consumer.InboxCounts.Kind;
import org.eeoutbox.tests.TestDatabase;
import org.eeoutbox.tests.inbox.Catchers.Task;
import org.eeoutbox.tests.inbox.Catchers.Trouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.api.condition.EnabledIf;

/** An event of {@link Catchers} has its effect or is parked. One failed attempt quarantines the copy. */
interface CaughtErrorContract extends InboxFixture {

    List<String> CONSUMERS = List.of("idempotent", "transactional", "both", "ejb");
    String POSTGRESQL = "org.eeoutbox.tests.TestDatabase#isPostgreSql";

    Outbox outbox();

    Catchers catchers();

    Catchers.Work work();

    static void createTables(Statement statement) throws SQLException {
        statement.execute("DROP TABLE IF EXISTS caught_effect, caught_lock");
        statement.execute("CREATE TABLE caught_effect (id varchar(60))");
        statement.execute("CREATE TABLE caught_lock (id varchar(1) PRIMARY KEY, n integer)");
        statement.execute("INSERT INTO caught_lock VALUES ('a', 0), ('b', 0)");
    }

    @Test
    default void aCaughtDuplicateKeyFailsTheCallWhereItAbortsTheTransaction() throws Exception {
        for (String consumer : CONSUMERS) {
            assertFailsOnPostgreSql(deliver(Catchers.CHANNEL, consumer, Trouble.DUPLICATE));
        }
    }

    @Test
    default void soDoesADuplicateKeyInAnObserver() throws Exception {
        for (String consumer : CONSUMERS) {
            assertFailsOnPostgreSql(deliver(Catchers.CHANNEL, consumer, Trouble.DUPLICATE_IN_OBSERVER));
        }
    }

    /** EclipseLink marks the transaction itself, and Hibernate does not. */
    @Test
    @EnabledIf(POSTGRESQL)
    default void aCaughtQueryTimeoutFailsTheCall() throws Exception {
        String id = deliver(Catchers.CHANNEL, "idempotent", Trouble.QUERY_TIMEOUT);

        assertThat(error(id)).containsAnyOf("has aborted its transaction", "marked its transaction for rollback");
        assertThat(effects(id)).isZero();
    }

    @Test
    default void aSavepointKeepsTheTransaction() throws Exception {
        for (String consumer : CONSUMERS) {
            assertProcessed(deliver(Catchers.CHANNEL, consumer, Trouble.DUPLICATE_IN_SAVEPOINT));
        }
    }

    @Test
    default void aSettingAcceptsTheAbortedTransactionOfASingleCall() throws Exception {
        for (String id : List.of(
                deliver(Catchers.ACCEPTING, "idempotent", Trouble.DUPLICATE),
                deliver(Catchers.ACCEPTING, "transactional", Trouble.DUPLICATE),
                deliver(Catchers.CHANNEL, "accepted", Trouble.DUPLICATE))) {
            assertThat(events("outbox_published", id)).isEqualTo(1);
            assertThat(events("outbox_quarantine", id)).as(error(id)).isZero();
            assertThat(effects(id)).isEqualTo(TestDatabase.isPostgreSql() ? 0 : 1);
        }
    }

    /** The channel accepts aborted transactions, which must not extend to the neighbours' writes. */
    @Test
    default void theLastCallOfABatchDoesNotTakeTheOthersAlong() throws Exception {
        assertProcessed(deliver(Catchers.BATCHES, "idempotent", Trouble.NONE));
        String aggregate = unique();
        List<String> ids = appendBacklog(aggregate, Trouble.DUPLICATE);
        awaitEnd(aggregate, ids.size());

        for (String id : ids.subList(0, ids.size() - 1)) {
            assertThat(effects(id)).isEqualTo(1);
        }
    }

    @Test
    default void aConsumerWithoutTheInboxMayUseAnotherDataSource() throws Exception {
        for (Trouble trouble :
                List.of(Trouble.NONE_IN_OTHER_SOURCE, Trouble.NONE, Trouble.NONE, Trouble.NONE_IN_OTHER_SOURCE)) {
            assertProcessed(deliver(Catchers.CHANNEL, "two-sources", trouble));
        }
        assertFailsOnPostgreSql(deliver(Catchers.CHANNEL, "two-sources", Trouble.DUPLICATE_IN_OTHER_SOURCE));
    }

    @Test
    @EnabledIf(POSTGRESQL)
    default void theInboxThrowsInsteadOfReportingAnEventAsProcessed() throws Exception {
        for (Trouble trouble : List.of(Trouble.DUPLICATE, Trouble.DUPLICATE_IN_OBSERVER)) {
            String id = unique();
            assertThatThrownBy(() -> inbox().process(id, "caught", () -> work().run(new Task(id, trouble))))
                    .isInstanceOf(OutboxTransactionRequiredException.class)
                    .hasMessageContaining("outbox.inbox.caught.aborted-transaction=accept");
            assertThat(keys(id) + effects(id)).isZero();
        }
        assertThat(counts().count("caught", Kind.PROCESSED)).isZero();
    }

    @Test
    @EnabledIf(POSTGRESQL)
    default void theCallersCommitFailsIfItCatchesAnErrorAfterTheInbox() throws Exception {
        String id = unique();
        transaction().begin();
        inbox().process(id, "caught-later", () -> {});
        work().run(new Task(id, Trouble.DUPLICATE));

        assertThatThrownBy(transaction()::commit)
                .isInstanceOf(RollbackException.class)
                .hasStackTraceContaining("has aborted its transaction");
        assertThat(keys(id) + effects(id)).isZero();
    }

    @Test
    @EnabledIf(POSTGRESQL)
    default void aConnectorsMessageIsNacked() throws Exception {
        ConsumerRecord<String, String> record = new ConsumerRecord<>("tasks", 0, 0, "key", unique());
        record.headers().add("ce_id", record.value().getBytes(UTF_8));
        List<String> answers = new ArrayList<>();

        catchers()
                .message(Message.of(record, () -> CompletableFuture.completedStage(null), reason -> {
                    answers.add(reason.getMessage());
                    return CompletableFuture.completedStage(null);
                }))
                .toCompletableFuture()
                .get();

        assertThat(answers).singleElement().asString().contains("has aborted its transaction");
        assertThat(effects(record.value())).isZero();
    }

    @Test
    @DisabledIf(POSTGRESQL)
    default void aCaughtDeadlockFailsTheCall() throws Exception {
        for (String consumer : CONSUMERS) {
            // Without the inbox, the first call shows which data source the consumer uses.
            assertProcessed(deliver(Catchers.CHANNEL, consumer, Trouble.NONE));
            String id = unique();
            CyclicBarrier rival = work().rivalOf(id);
            CyclicBarrier rivalOfCopy = work().rivalOf(id);
            append(Catchers.CHANNEL, consumer, id, List.of(new Task(id, Trouble.DEADLOCK)));
            winDeadlock(rival);
            winDeadlock(rivalOfCopy);
            awaitEnd(id, 1);

            assertThat(effects(id + " after")).as(consumer).isZero();
            assertThat(error(id)).as(consumer).containsAnyOf("has aborted its transaction", "XAER_RMFAIL", "XA_RB");
        }
    }

    @Test
    @DisabledIf(POSTGRESQL)
    default void aCaughtDeadlockRollsBackItsBatchWhoseEventsThenGoSingly() throws Exception {
        assertProcessed(deliver(Catchers.BATCHES, "idempotent", Trouble.NONE));
        String aggregate = unique();
        CyclicBarrier rival = work().rivalOf(aggregate + 4);
        List<String> ids = appendBacklog(aggregate, Trouble.DEADLOCK);
        winDeadlock(rival);
        awaitEnd(aggregate, ids.size());

        for (String id : ids.subList(0, ids.size() - 1)) {
            assertThat(effects(id)).isEqualTo(1);
        }
    }

    /** Were the call to fail, its redelivery would be a duplicate of the key that the statement has committed. */
    @Test
    default void anImplicitCommitIsNoAbort() throws Exception {
        assertProcessed(deliver(Catchers.CHANNEL, "idempotent", Trouble.IMPLICIT_COMMIT));
    }

    /** InnoDB rolls back the transaction that has written less. */
    private void winDeadlock(CyclicBarrier rival) throws Exception {
        transaction().begin();
        try {
            update("INSERT INTO caught_effect VALUES " + String.join(",", Collections.nCopies(500, "('')")));
            update("UPDATE caught_lock SET n = n + 1 WHERE id = 'b'");
            rival.await(60, TimeUnit.SECONDS);
            update("UPDATE caught_lock SET n = n + 1 WHERE id = 'a'");
        } finally {
            transaction().rollback();
        }
    }

    private void assertFailsOnPostgreSql(String id) throws SQLException {
        if (TestDatabase.isPostgreSql()) {
            assertThat(error(id))
                    .contains("has aborted its transaction", "ON CONFLICT DO NOTHING", "savepoint")
                    .contains("outbox.consumer.catching.aborted-transaction=accept");
            assertThat(effects(id)).isZero();
        } else {
            assertProcessed(id);
        }
    }

    private void assertProcessed(String id) throws SQLException {
        assertThat(events("outbox_published", id)).as(error(id)).isEqualTo(1);
        assertThat(events("outbox_quarantine", id)).as(error(id)).isZero();
        assertThat(effects(id)).isEqualTo(1);
    }

    private String deliver(String channel, String consumer, Trouble trouble) throws Exception {
        String id = unique();
        append(channel, consumer, id, List.of(new Task(id, trouble)));
        awaitEnd(id, 1);
        return id;
    }

    /** Five events of one aggregate, of which the last has the trouble. */
    private List<String> appendBacklog(String aggregate, Trouble trouble) throws Exception {
        List<Task> tasks = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            tasks.add(new Task(aggregate + i, i == 4 ? trouble : Trouble.NONE));
        }
        append(Catchers.BATCHES, "idempotent", aggregate, tasks);
        return tasks.stream().map(Task::id).toList();
    }

    private void append(String channel, String consumer, String aggregate, List<Task> tasks) throws Exception {
        transaction().begin();
        for (Task task : tasks) {
            outbox().append(OutboxMessage.about("task", aggregate)
                    .channel(channel)
                    .type(consumer)
                    .json("{\"id\": \"%s\", \"trouble\": \"%s\"}".formatted(task.id(), task.trouble()))
                    .build());
        }
        transaction().commit();
    }

    private void awaitEnd(String aggregate, int events) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(25))
                .atMost(Duration.ofSeconds(60))
                .until(() -> isSettled(aggregate, events));
    }

    private int events(String table, String aggregate) throws SQLException {
        return count("SELECT COUNT(*) FROM " + table + " WHERE aggregateid = '" + aggregate + "'");
    }

    private String error(String aggregate) throws SQLException {
        return text("SELECT error FROM outbox_quarantine WHERE aggregateid = '" + aggregate + "'");
    }

    private int effects(String id) throws SQLException {
        return count("SELECT COUNT(*) FROM caught_effect WHERE id = '" + id + "'");
    }
}
