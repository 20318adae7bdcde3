package org.eeoutbox.tests.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.tests.TestDatabase;
import org.eeoutbox.tests.connection.Work.Action;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Whatever a call does to its connection, the tables are equal with and without batches. */
abstract class ConnectionContract {

    /** The action is that of the third event, and the fifth throws once. */
    private static final int EVENTS = 6;

    @Inject
    Outbox outbox;

    @Inject
    UserTransaction transaction;

    @Inject
    Work work;

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource dataSource;

    @Test
    void aCallThatCommits() {
        assertEqual(Action.COMMIT, Action.SQL_COMMIT, Action.COMMIT_AND_THROW, Action.COMMIT_AND_NOTIFY);
    }

    @Test
    void aCallThatCommitsImplicitly() {
        assertEqual(Action.AUTO_COMMIT, Action.DDL, Action.PROCEDURE);
    }

    @Test
    void aCallThatRollsBack() {
        assertEqual(Action.ROLLBACK, Action.SQL_ROLLBACK);
    }

    @Test
    void aCallThatClosesItsConnection() {
        assertEqual(Action.CLOSE);
    }

    /** On PostgreSQL, a business transaction waits for the counter of an aggregate for which the batch has fired an event. */
    @Test
    void aCallThatWritesAfterItsBatchHasTimedOutHasOneEffect() throws Exception {
        String aggregate = appendWhenWarm(Steps.HANGING, Action.HANG);
        try {
            eventually().until(() -> work.wasInterrupted(aggregate + 3));
            if (TestDatabase.isPostgreSql()) {
                transaction.begin();
                outbox.append(OutboxMessage.about("step", aggregate + 1)
                        .channel("fired")
                        .type("fired")
                        .json("{\"step\": \"other\"}")
                        .build());
                transaction.commit();
                eventually().until(() -> tables(aggregate).contains("2 after"));
            }
        } finally {
            work.endHang(aggregate + 3);
        }

        assertThat(drain(aggregate)).isEqualTo(everyEffectOnce());
        assertThat(work.sharedATransaction(aggregate + 2, aggregate + 3)).isTrue();
    }

    /** MySQL refuses the commit within XA. The outbox would roll the batch back a second after the interrupt. */
    @Test
    @EnabledIf("org.eeoutbox.tests.TestDatabase#isPostgreSql")
    void aBatchThatNobodyWaitsForIsLeftToItsHangingCall() throws Exception {
        String aggregate = appendWhenWarm(Steps.HANGING_AND_COMMITTING, Action.HANG_AND_COMMIT);
        try {
            eventually().until(() -> work.wasInterrupted(aggregate + 3));
            eventually()
                    .during(Duration.ofSeconds(3))
                    .until(() -> tables(aggregate).isEmpty());
        } finally {
            work.endHang(aggregate + 3);
        }

        assertThat(drain(aggregate)).isEqualTo(everyEffectOnce());
    }

    void assertASlowCallThatHasCommittedKeepsItsLaterWrites() throws Exception {
        String aggregate = appendWhenWarm(Steps.SLOW, Action.SLOW_PROCEDURE);

        assertThat(drain(aggregate)).isEqualTo(everyEffectOnce());
    }

    /** The first two events show that the consumer uses the outbox's database. */
    void assertOneEffectWithoutTheInbox(Action action) throws Exception {
        assertThat(drain(append(Steps.WITHOUT_INBOX, action))).as("%s", action).isEqualTo(everyEffectOnce());
    }

    private void assertEqual(Action... actions) {
        assertThat(actions).allSatisfy((ThrowingConsumer<Action>) action -> {
            List<String> singly = drain(append(Steps.SINGLE, action));
            String aggregate = append(Steps.BATCHED, action);

            assertThat(drain(aggregate)).isEqualTo(singly);
            assertThat(singly).containsAll(effectsOnce(IntStream.of(1, 2, 4, 5, 6)));
            assertThat(work.sharedATransaction(aggregate + 2, aggregate + 3))
                    .as("in a batch")
                    .isTrue();
        });
    }

    private static List<String> everyEffectOnce() {
        return effectsOnce(IntStream.rangeClosed(1, EVENTS));
    }

    private static List<String> effectsOnce(IntStream events) {
        return events.boxed()
                .flatMap(event -> Stream.of(event + " after", event + " before", event + " fired"))
                .toList();
    }

    /** A cold call could make the batches of a channel with a short {@code slow-after} small. */
    private String appendWhenWarm(String channel, Action action) throws Exception {
        eventually().until(() -> {
            String trial = append(channel, action, Action.NONE);
            drain(trial);
            return work.sharedATransaction(trial + 1, trial + 4);
        });
        return append(channel, action);
    }

    private String append(String channel, Action action) throws Exception {
        return append(channel, action, action);
    }

    private String append(String channel, Action consumer, Action action) throws Exception {
        String aggregate = UUID.randomUUID() + "-";
        // After a rollback, a failure would have the lost events delivered again anyway.
        boolean throwing = action != Action.ROLLBACK && action != Action.SQL_ROLLBACK;
        transaction.begin();
        for (int event = 1; event <= EVENTS; event++) {
            Action own = event == 3 ? action : event == 5 && throwing ? Action.THROW_ONCE : Action.NONE;
            outbox.append(OutboxMessage.about("step", aggregate)
                    .channel(channel)
                    .type(consumer.name())
                    .json("{\"id\": \"%s\", \"action\": \"%s\"}".formatted(aggregate + event, own))
                    .build());
        }
        transaction.commit();
        return aggregate;
    }

    private List<String> drain(String aggregate) throws SQLException {
        String ours = " WHERE aggregateid LIKE '" + aggregate + "%'";
        eventually()
                .until(() -> column("SELECT aggregateid FROM outbox_event" + ours
                                + " UNION ALL SELECT aggregateid FROM outbox_waiting" + ours)
                        .isEmpty());
        return tables(aggregate);
    }

    private List<String> tables(String aggregate) throws SQLException {
        return column("SELECT name FROM step_effect WHERE name LIKE '" + aggregate + "%' UNION ALL SELECT"
                        + " CONCAT(sequence, ' quarantined') FROM outbox_quarantine WHERE aggregateid = '" + aggregate
                        + "'")
                .stream()
                .map(row -> row.replace(aggregate, ""))
                .sorted()
                .toList();
    }

    private List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private static ConditionFactory eventually() {
        return await().pollInSameThread().pollInterval(Duration.ofMillis(50)).atMost(Duration.ofSeconds(90));
    }
}
