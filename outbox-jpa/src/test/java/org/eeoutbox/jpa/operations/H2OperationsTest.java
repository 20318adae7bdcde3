package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.operations.OutboxTables.Event;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class H2OperationsTest extends BulkContract {

    private static JdbcConnectionPool pool;

    @BeforeAll
    static void open() {
        pool = JdbcConnectionPool.create("jdbc:h2:mem:operations;DB_CLOSE_DELAY=-1", "sa", "");
        pool.setMaxConnections(30);
    }

    @AfterAll
    static void close() {
        pool.dispose();
    }

    @Override
    DataSource dataSource() {
        return pool;
    }

    @Override
    String waitingSessions() {
        return "SELECT COUNT(*) FROM information_schema.sessions WHERE blocker_id IS NOT NULL";
    }

    @Test
    void ofAConnectionThatIsLostWithTheAnswerToItsCommitTheOutcomeIsNotKnown() throws SQLException {
        Event event = tables.quarantined(Event.unordered("a"), "x", "x");
        DataSource losing = proxy(DataSource.class, (source, method, none) -> losingAnswers(pool.getConnection()));
        OutboxOperations unlucky =
                new OperationsDatabase(losing, new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT)).as("alice");
        assertThatThrownBy(() -> unlucky.republish(event.id(), WHY))
                .isInstanceOf(OutboxStoreException.class)
                .hasMessageContaining("outcome is unknown: check with 'show'");
        assertThat(waiting()).containsExactly(event.id() + " retry 0");
        assertThat(tables.rows("SELECT id FROM outbox_audit")).hasSize(1);
    }

    @Test
    void aBulkRepublishDoesNotReadThePausesForEachEvent() throws SQLException {
        for (int i = 0; i < 5; i++) {
            tables.quarantined(Event.unordered("a"), "x", "x");
        }
        List<String> reads = new ArrayList<>();
        DataSource watched = BeforeStatement.watching(pool, "outbox_subscription", reads::add);

        new OperationsDatabase(watched, new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT))
                .as("alice")
                .republish(EventCriteria.in(EventState.QUARANTINED), WHY, progress -> {});

        assertThat(waiting()).hasSize(5);
        assertThat(reads).hasSize(1);
    }

    @Test
    void committedActionsAreLoggedWithoutTheirReasonAndAggregate() throws SQLException {
        Event event = tables.quarantined(Event.unordered("jane@example.com"), "x", "x");
        tables.quarantined(Event.unordered("jane@example.com"), "x", "x");
        tables.quarantined(Event.unordered("jane@example.com"), "x", "x");
        OutboxOperations forger = new OperationsDatabase(
                        pool, new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT))
                .as("%s{0}\nOUTBOX-201");
        List<String> log = new ArrayList<>();
        Logger logger = Logger.getLogger("org.eeoutbox.operations");
        logger.setFilter(entry -> log.add(entry.getMessage()));
        try {
            operations.discard(event.id(), WHY.asDryRun());
            operations.republish(event.id(), WHY);
            operations.discard(EventCriteria.in(EventState.QUARANTINED), WHY, progress -> {});
            forger.resume("orders@billing", WHY);
        } finally {
            logger.setFilter(null);
        }

        assertThat(log)
                .containsExactly(
                        "OUTBOX-177 The operator 'alice' has run 'republish' on event " + event.id()
                                + " of channel 'orders'.",
                        "OUTBOX-177 The operator 'alice' has run 'discard' on 2 events of channel 'orders'.",
                        "OUTBOX-177 The operator '%s{0}?OUTBOX-201' has run 'resume' on channel 'orders' for the"
                                + " consumer 'billing', which has changed nothing.");
    }

    private static Connection losingAnswers(Connection connection) {
        return proxy(Connection.class, (handle, method, arguments) -> {
            Object answer = method.invoke(connection, arguments);
            if (method.getName().equals("commit")) {
                throw new SQLTransientConnectionException("The connection is lost.");
            }
            return answer;
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(H2OperationsTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
