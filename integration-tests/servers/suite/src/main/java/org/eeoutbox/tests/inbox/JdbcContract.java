package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.Test;

/** What {@link JdbcConsumers} write through a plain data source is rolled back with a failed call. */
interface JdbcContract extends InboxFixture {

    Outbox outbox();

    @Test
    default void jdbcJoinsTheTransactionOfAnIdempotentConsumer() throws Exception {
        assertThat(rows(deliver("idempotent"))).isEqualTo(1);
    }

    @Test
    default void jdbcJoinsTheTransactionOfATransactionalConsumer() throws Exception {
        assertThat(rows(deliver("transactional"))).isEqualTo(1);
    }

    @Test
    default void jdbcJoinsTheTransactionOfATransactionalIdempotentConsumer() throws Exception {
        assertThat(rows(deliver("both"))).isEqualTo(1);
    }

    @Test
    default void jdbcJoinsTheTransactionOfAServiceThatAConsumerCalls() throws Exception {
        assertThat(rows(deliver("service"))).isEqualTo(1);
    }

    @Test
    default void jdbcJoinsANestedNewTransaction() throws Exception {
        assertThat(rows(deliver("new"))).isEqualTo(1);
    }

    @Test
    default void jdbcLeavesASuspendedTransactionAndJoinsItAgain() throws Exception {
        String id = deliver("suspending");

        assertThat(rows(id + " before")).isEqualTo(1);
        assertThat(rows(id + " new")).isEqualTo(2);
        assertThat(rows(id + " none")).isEqualTo(2);
        assertThat(rows(id)).isEqualTo(1);
    }

    @Test
    default void jdbcJoinsTheTransactionOfABatch() throws Exception {
        String account = unique();
        int events = 12;
        transaction().begin();
        for (int i = 1; i <= events; i++) {
            append(JdbcConsumers.BATCH_CHANNEL, "batch", account, account + i, i % 4 == 0);
        }
        transaction().commit();
        awaitPublished(account, events);

        for (int i = 1; i <= events; i++) {
            assertThat(rows(account + i)).as("rows of event %d", i).isEqualTo(1);
        }
    }

    @Test
    default void jdbcDoesNotJoinTheEndedTransactionOfThePreviousConsumer() throws Exception {
        String id = deliver("observed");

        assertThat(rows(id + " observer")).isEqualTo(1);
        assertThat(rows(id)).isEqualTo(1);
    }

    default int rows(String id) throws SQLException {
        return count("SELECT COUNT(*) FROM jdbc_effect WHERE id = '" + id + "'");
    }

    /** Returns the id of an event that is delivered. A consumer that can fail has done so once. */
    private String deliver(String consumer) throws Exception {
        String id = unique();
        transaction().begin();
        append(JdbcConsumers.CHANNEL, consumer, id, id, true);
        transaction().commit();
        awaitPublished(id, 1);
        return id;
    }

    private void append(String channel, String consumer, String aggregate, String id, boolean failsOnce) {
        outbox().append(OutboxMessage.about("job", aggregate)
                .channel(channel)
                .type(consumer)
                .json("{\"id\": \"%s\", \"failsOnce\": %b}".formatted(id, failsOnce))
                .build());
    }

    private void awaitPublished(String aggregate, int events) throws SQLException {
        await().pollInSameThread().atMost(Duration.ofSeconds(60)).until(() -> isSettled(aggregate, events));
        assertThat(count("SELECT COUNT(*) FROM outbox_quarantine WHERE aggregateid = '" + aggregate + "'"))
                .isZero();
    }
}
