package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Caller;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Failures;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the pages say about consumers that the outbox does not call. {@link MessageDrivenBeanIT} has a real one. */
@NullMarked
class InboxOnlyPagesTest extends EmbeddedConsole {

    private static final Instant FIRST = Instant.parse("2020-01-02T03:04:05Z");
    private static final String EVENT = "event?id=" + Tables.PUBLISHED;

    @AfterEach
    void removeReports() {
        TABLES.sql("DELETE FROM outbox_report");
    }

    @Test
    void aNoticeCountsTheFailuresOfAMessageDrivenBeanAndChangesNoState() {
        var states = VIEWER.get("").html().select(".badge, #navigation").eachText();
        Instant last = Instant.now().minus(Duration.ofMinutes(210));
        haveOnlyTheInbox(
                new InboxOnlyConsumer(Tables.MARKUP, Caller.MESSAGE_DRIVEN_BEAN, new Failures(3, FIRST, last)));

        String notice = "3 calls of the message-driven bean '" + Tables.MARKUP + "' have failed on this node since"
                + " 2020-01-02 03:04:05 UTC, the latest 3 h ago. The broker redelivers a failed message, and may"
                + " then move it to its dead-letter queue.";
        var overview = VIEWER.get("").html();
        assertThat(overview.select("#notices").text()).contains(notice);
        assertThat(overview.select("x-text")).isEmpty();
        assertThat(overview.select(".badge, #navigation").eachText()).isEqualTo(states);
        assertThat(VIEWER.get("consumers").text()).contains(notice);
        assertThat(VIEWER.get("api/overview").body()).contains("3 calls of the message-driven bean");
    }

    @Test
    void otherConsumersNoticesNameWhoDecides() {
        Failures one = new Failures(1, FIRST, FIRST);
        haveOnlyTheInbox(
                new InboxOnlyConsumer("audit", Caller.REACTIVE_MESSAGING, one),
                new InboxOnlyConsumer("import", Caller.APPLICATION, one),
                new InboxOnlyConsumer("healthy", Caller.MESSAGE_DRIVEN_BEAN, null));

        assertThat(VIEWER.get("").html().select("#notices").text())
                .contains("1 call of the consumer 'audit' failed on this node at 2020-01-02 03:04:05 UTC")
                .contains("the channel's connector", "'import'", "the code that calls the consumer")
                .doesNotContain("healthy", "dead-letter queue");
    }

    @Test
    void anEventWithoutAConsumerLeadsToTheDeadLetterQueueEvenIfThisNodeSawNoFailure() {
        publishTo("jms:orders");
        assertThat(VIEWER.get(EVENT).text()).contains("another service").doesNotContain("dead-letter");

        haveOnlyTheInbox(new InboxOnlyConsumer(Tables.MARKUP, Caller.MESSAGE_DRIVEN_BEAN, null));

        var page = VIEWER.get(EVENT);
        assertThat(page.text())
                .contains("message-driven bean '" + Tables.MARKUP + "'", "dead-letter queue", "would repeat its effect")
                .doesNotContain("another service");
        assertThat(page.html().select("x-text")).isEmpty();
    }

    @Test
    void anEventThatWentToKafkaDoesNotLeadToAMessageDrivenBean() {
        publishTo("kafka:orders");
        haveOnlyTheInbox(new InboxOnlyConsumer("billing", Caller.MESSAGE_DRIVEN_BEAN, null));

        assertThat(VIEWER.get(EVENT).text()).contains("another service").doesNotContain("dead-letter");
    }

    @Test
    void anEventThatIsNotPublishedIsInNoDeadLetterQueue() {
        haveOnlyTheInbox(new InboxOnlyConsumer("billing", Caller.MESSAGE_DRIVEN_BEAN, null));

        assertThat(VIEWER.get("event?id=" + Tables.SUCCESSOR).text()).doesNotContain("dead-letter");
    }

    @Test
    void aBeanThatHasProcessedOtherEventsOfTheAggregateLeadsToTheDeadLetterQueueToo() {
        TABLES.sql("INSERT INTO outbox_inbox (consumer, event_id) VALUES ('billing', ?)", Tables.POISON.toString());
        haveOnlyTheInbox(new InboxOnlyConsumer("billing", Caller.MESSAGE_DRIVEN_BEAN, null));

        var aggregate = VIEWER.get(url(Query.AGGREGATE)).html();
        assertThat(aggregate.select("[data-event=" + Tables.PUBLISHED + "]").text())
                .contains("dead-letter queue");
        assertThat(aggregate.select("[data-event=" + Tables.POISON + "]").text())
                .contains("Its effect is committed.")
                .doesNotContain("dead-letter");
    }

    private static void publishTo(String destination) {
        TABLES.sql(
                "INSERT INTO outbox_report (node, channel, consumer, node_name, started_at, seen_at, stopped, destination)"
                        + " VALUES (?, ?, '', '1@shop', NOW(), NOW(), FALSE, ?)",
                UUID.randomUUID(),
                Tables.MARKUP,
                destination);
    }
}
