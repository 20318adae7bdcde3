package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.eeoutbox.Inbox.Outcome;
import org.eeoutbox.OutboxOrderException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.internal.consumer.InboxCounts.Kind;
import org.junit.jupiter.api.Test;

/** The order policy {@code reject}. */
interface InboxOrderContract extends InboxFixture {

    Billing billing();

    @Test
    default void whatIsOutOfOrderIsRejectedWhereThePolicySaysSo() throws Exception {
        String aggregate = unique();
        billing().strict(event(aggregate, 1, 0));
        assertThatThrownBy(() -> billing().strict(event(aggregate, 3, 2)))
                .isInstanceOf(OutboxOrderException.class)
                .hasMessageContaining("arrived before its predecessor, sequence 2");
        billing().strict(event(aggregate, 2, 1));
        billing().strict(event(aggregate, 3, 2));
        billing().strict(event(aggregate, 1, 0));
        billing().strict(event(aggregate, 6, 3));
        assertThatThrownBy(() -> billing().strict(event(aggregate, 4, 3))).isInstanceOf(OutboxOrderException.class);
        assertThat(counts().count("strict", Kind.PROCESSED)).isEqualTo(4);
        assertThat(counts().count("strict", Kind.GAP)).isEqualTo(1);
        assertThat(counts().count("strict", Kind.INVERSION)).isEqualTo(1);
        assertThat(counts().count("strict", Kind.REJECTED)).isEqualTo(2);
        assertThat(counts().count("strict", Kind.LATE_DUPLICATE)).isEqualTo(1);
        assertThat(counts().consumers()).contains("billing", "strict", "plain");
    }

    /** Retention would forget it, and the next event seem to be the first. */
    @Test
    default void anAggregateWhoseEventsAreRejectedIsRemembered() throws Exception {
        String aggregate = unique();
        inbox().process(event(aggregate, 1, 0), "careful", () -> {});
        update("UPDATE outbox_inbox_sequence SET seen_on = DATE '2026-01-01' WHERE aggregateid = '" + aggregate + "'");
        assertThatThrownBy(() -> inbox().process(event(aggregate, 3, 2), "careful", () -> {}))
                .isInstanceOf(OutboxOrderException.class);
        assertThat(text("SELECT seen_on FROM outbox_inbox_sequence WHERE aggregateid = '" + aggregate + "'"))
                .isNotEqualTo("2026-01-01");
        assertThatThrownBy(() -> inbox().process(event(aggregate, 4, 3), "careful", () -> {}))
                .isInstanceOf(OutboxOrderException.class);
    }

    @Test
    default void thoseBehindTheFirstEventAreRejectedUntilItIsProcessed() throws Exception {
        String aggregate = unique();
        assertThatThrownBy(() -> inbox().process(event(aggregate, 1, 0), "careful", () -> {
                    throw new IOException("it fails");
                }))
                .isInstanceOf(IOException.class)
                .hasNoSuppressedExceptions();
        assertThatThrownBy(() -> inbox().process(event(aggregate, 2, 1), "careful", () -> {}))
                .isInstanceOf(OutboxOrderException.class);
        assertThat(inbox().process(event(aggregate, 1, 0), "careful", () -> {})).isEqualTo(Outcome.PROCESSED);
        assertThat(inbox().process(event(aggregate, 2, 1), "careful", () -> {})).isEqualTo(Outcome.PROCESSED);
    }

    private static ReceivedEvent event(String aggregate, long sequence, long previous) {
        return new ReceivedEvent(
                aggregate + "-" + sequence,
                Optional.of(new Position("/sales", "sale", aggregate, sequence, OptionalLong.of(previous))));
    }
}
