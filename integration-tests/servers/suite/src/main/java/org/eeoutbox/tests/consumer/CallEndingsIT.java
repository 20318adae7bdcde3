package org.eeoutbox.tests.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestDatabase;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Calls of local consumers that end without an exception but must not count, with the server's own transactions. */
@NullMarked
@ArquillianTest
class CallEndingsIT {

    private final String id = UUID.randomUUID().toString();

    @Inject
    Publishing publishing;

    @Inject
    Calls calls;

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource dataSource;

    @Deployment
    static WebArchive war() {
        return new TestWar()
                .libraries("(?!.*kafka).*")
                .classes(Endings.class, EndingsEjb.class, RetryingEjb.class, Calls.class, Publishing.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.attempts.min-delay", "10ms")
                .config("outbox.consumer.endings@RetryingEjb.attempts.max", "2")
                .config("outbox.consumer.endings@RetryingEjb.attempts.min-delay", "1h")
                .config(
                        "outbox.consumer.endings@RetryingEjb.retry-after",
                        "java.io.IOException:10ms,java.lang.IllegalArgumentException:10ms")
                .build();
    }

    @Test
    void aTransactionLeftOpenIsRolledBackAndDoesNotReachTheNextConsumer() throws SQLException {
        deliver(new Endings.Opened(id));

        assertThat(effects()).containsExactlyInAnyOrder("first", "second");
        assertThat(calls.of(id)).containsExactlyInAnyOrder("first", "first", "second");
    }

    @Test
    void aTransactionalMethodThatMarksForRollbackIsCalledAgain() throws SQLException {
        assertSecondCallTakesEffect("bean-rollback");
    }

    @Test
    void aTransactionalIdempotentMethodThatMarksForRollbackIsCalledAgain() throws SQLException {
        assertSecondCallTakesEffect("bean-rollback-inbox");
    }

    @Test
    void anEjbThatMarksForRollbackIsCalledAgain() throws SQLException {
        assertSecondCallTakesEffect("ejb-rollback");
    }

    @Test
    void anIdempotentEjbThatMarksForRollbackIsCalledAgain() throws SQLException {
        assertSecondCallTakesEffect("ejb-rollback-inbox");
    }

    @Test
    void aCheckedExceptionRollsATransactionalMethodBack() throws SQLException {
        assertSecondCallTakesEffect("bean-checked");
    }

    @Test
    void aCheckedExceptionRollsAnEjbBack() throws SQLException {
        assertSecondCallTakesEffect("ejb-checked");
    }

    @Test
    void aNackRollsATransactionalMethodBack() throws SQLException {
        assertSecondCallTakesEffect("bean-nack");
    }

    @Test
    void aNackRollsAnIdempotentMethodBack() throws SQLException {
        assertSecondCallTakesEffect("bean-nack-inbox");
    }

    @Test
    void aNackRollsAnEjbBack() throws SQLException {
        assertSecondCallTakesEffect("ejb-nack");
    }

    @Test
    void anErrorRollsATransactionalMethodBack() throws SQLException {
        assertSecondCallTakesEffect("bean-error");
    }

    /** After a failed attempt, that consumer would not be called for an hour. */
    @Test
    void anEjbThatAsksForAWaitIsRolledBackAndUsesNoAttempt() throws SQLException {
        assertSecondCallTakesEffect("retry-later");
    }

    @Test
    void aListedCheckedExceptionRollsAnEjbBack() throws SQLException {
        assertSecondCallTakesEffect("retry-checked");
    }

    @Test
    void aListedExceptionIsRecognisedInTheContainersWrapper() throws SQLException {
        assertSecondCallTakesEffect("retry-wrapped");
    }

    @Test
    void anEjbsPermanentFailureIsRolledBackAndQuarantined() throws SQLException {
        publish(new Endings.Asked(id, "retry-never"));

        assertThat(awaitRows("SELECT error_kind FROM outbox_quarantine")).containsExactly("PermanentFailureException");
        assertThat(effects()).isEmpty();
        assertThat(calls.of(id)).hasSize(1);
    }

    private void assertSecondCallTakesEffect(String consumer) throws SQLException {
        deliver(new Endings.Asked(id, consumer));

        assertThat(effects()).containsExactly(consumer);
        assertThat(calls.of(id)).containsExactly(consumer, consumer);
    }

    private void deliver(Object event) throws SQLException {
        publish(event);
        awaitRows("SELECT type FROM outbox_published");
        await().pollInSameThread()
                .atMost(Duration.ofSeconds(90))
                .until(() -> column(TestDatabase.undelivered(id)).isEmpty());
    }

    private void publish(Object event) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE IF NOT EXISTS ending_effect (id varchar(40), consumer varchar(40))");
        }
        publishing.publish(event);
    }

    private List<String> awaitRows(String select) {
        return await().pollInSameThread()
                .atMost(Duration.ofSeconds(90))
                .until(() -> column(select + " WHERE aggregateid = '" + id + "'"), rows -> !rows.isEmpty());
    }

    private List<String> effects() throws SQLException {
        return column("SELECT consumer FROM ending_effect WHERE id = '" + id + "'");
    }

    private List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = dataSource.getConnection();
                Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }
}
