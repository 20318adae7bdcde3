package org.eeoutbox.jpa.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which row a pause or a resume changes, and what it tells the operator about the consumer's events. */
@Tag("smoke")
class ConsumerActionsTest {

    private static final Intent WHY = Intent.because("test");
    private static final String STOPS = " Each node stops at its next heartbeat, and running calls finish.";

    private final JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
    private final OutboxTables tables = new OutboxTables(pool);
    private final OutboxOperations operations =
            new OperationsDatabase(pool, new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT)).as("olga");
    private final Instant now = Instant.now();

    ConsumerActionsTest() throws SQLException {}

    @AfterEach
    void close() {
        pool.dispose();
    }

    @Test
    void onlyTheNamedConsumerOfTheNamedChannelChanges() throws SQLException {
        report("invoices", "billing", true, false, 0);
        report("orders", "audit", true, false, 0);
        report("orders", "billing", true, false, 0);

        assertThat(pause("billing").done()).isTrue();
        assertThat(paused()).containsExactly("orders billing olga test");
        assertThat(pause("billing"))
                .isEqualTo(new Outcome(
                        false, "The consumer 'billing' of the channel 'orders' is paused; nothing changed."));

        operations.pauseConsumer("invoices", "billing", WHY);
        assertThat(resume("billing").done()).isTrue();
        assertThat(paused()).containsExactly("invoices billing olga test");
        assertThat(resume("billing"))
                .isEqualTo(new Outcome(
                        false, "The consumer 'billing' of the channel 'orders' is not paused; nothing changed."));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | true  | false | Its events are parked in order.
            true  | true  | true  | Its events are parked in order, and the other consumers go on.
            true  | false | false | The events stay in the outbox.
            false | false | false | The events stay in the broker, as long as that retains them.
            true  | false | true  | The events stay in the outbox. The channel has no on-failure=park, so these consumers wait too: audit.
            """)
    void aPauseSaysWhereTheEventsStayAndWhoElseWaits(boolean local, boolean parks, boolean another, String text)
            throws SQLException {
        report("orders", "billing", local, parks, 0);
        report(another ? "orders" : "invoices", "audit", local, parks, 0);
        report("orders", "retired", local, parks, 60);

        assertThat(pause("billing").explanation())
                .isEqualTo("The consumer 'billing' of the channel 'orders' is paused now. " + text + STOPS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | false | It gets the events that it has missed, in order.
            true  | true  | It gets the events that it has missed, in order.
            false | true  | The channel has no on-failure=park, so it waits until these are resumed too: audit.
            """)
    void aResumeSaysWhetherTheConsumerGoesOn(boolean parks, boolean anotherIsPaused, String text) throws SQLException {
        report("orders", "billing", true, parks, 0);
        report("orders", "audit", true, parks, 0);
        pause("billing");
        if (anotherIsPaused) {
            pause("audit");
        }

        assertThat(resume("billing").explanation())
                .isEqualTo("The consumer 'billing' of the channel 'orders' is not paused now. " + text);
    }

    @ParameterizedTest
    @CsvSource({
        "false, 1, ''",
        "true, 1, ' No other consumer gets its parked events.'",
        "false, 60, ' No node has reported this consumer in the last 30 minutes.'"
    })
    void aResumePromisesNoEventsToAConsumerThatANewerDeploymentLacks(boolean parks, int minutesAgo, String end)
            throws SQLException {
        report("orders", "billing", true, parks, minutesAgo);
        report("orders", "audit", true, parks, 0);
        pause("billing");

        assertThat(resume("billing").explanation())
                .endsWith(" now. A running deployment has the channel without this consumer, so it gets events only if"
                        + " another one still has it." + end);
    }

    @Test
    void anUnknownNameIsAnsweredWithTheRunningConsumers() throws SQLException {
        report("orders", "retired", true, false, 60);
        assertThat(pause("billing").explanation()).contains("outboxctl schema print --roles");

        report("invoices", "billing", true, false, 0);
        assertThat(pause("billing"))
                .isEqualTo(new Outcome(
                        false,
                        "No node has reported a consumer 'billing' of the channel 'orders'."
                                + " Known consumers: 'billing' of 'invoices'."));
        assertThat(paused()).isEmpty();
    }

    @Test
    void aConsumersPauseIsNotThatOfItsChannel() throws SQLException {
        OutboxInspection inspection = new OperationsDatabase(
                        pool, new Schema(pool, Schema.Mode.VALIDATE, TableNames.DEFAULT))
                .inspectAs("olga");
        tables.update("INSERT INTO outbox_channel (channel, shards) VALUES ('invoices', 1)");
        report("orders", "billing", true, false, 0);

        pause("billing");
        operations.pause("invoices", WHY);

        assertThat(inspection.pausedChannels()).containsExactly("invoices");
    }

    @Test
    void resumingAChannelNamesItsPausedConsumersThatPark() throws SQLException {
        for (String consumer : List.of("audit", "billing", "shipping")) {
            report("orders", consumer, true, true, 0);
        }
        report("invoices", "mail", true, true, 0);
        pause("audit");
        pause("billing");
        operations.pauseConsumer("invoices", "mail", WHY);

        assertThat(operations.resume("orders", WHY))
                .isEqualTo(new Outcome(
                        false,
                        "The channel 'orders' is not paused; nothing changed."
                                + " Its paused consumers have to be resumed by their names: audit, billing."));
        assertThat(paused()).hasSize(3);
    }

    private void report(String channel, String consumer, boolean local, boolean parks, int minutesAgo)
            throws SQLException {
        tables.update(
                "INSERT INTO outbox_subscription (channel, consumer, is_local, parks, seen_at) VALUES (?, ?, ?, ?, ?)",
                channel,
                consumer,
                local,
                parks,
                now.minus(Duration.ofMinutes(minutesAgo)));
    }

    private Outcome pause(String consumer) {
        return operations.pauseConsumer("orders", consumer, WHY);
    }

    private Outcome resume(String consumer) {
        return operations.resumeConsumer("orders", consumer, WHY);
    }

    private List<String> paused() throws SQLException {
        return tables.rows("SELECT channel, consumer, paused_by, pause_reason FROM outbox_subscription"
                + " WHERE paused_since IS NOT NULL");
    }
}
