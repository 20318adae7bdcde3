package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Inbox;
import org.eeoutbox.Outboxed;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which failures a deployed inbox remembers for the console's notice. */
@NullMarked
@Tag("smoke")
@OutboxTest(beans = {InboxOnlyFailuresTest.Typed.class, InboxOnlyFailuresTest.Refused.class})
class InboxOnlyFailuresTest {

    @Outboxed(aggregate = "order", type = "order.refused", channel = "refusals")
    public record Refused(@AggregateId String order) {}

    @ApplicationScoped
    static class Typed {
        @Incoming("refusals")
        @Idempotent("typed")
        void on(Refused event) {
            throw new IllegalArgumentException(event.order());
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    Inbox inbox;

    @Inject
    InboxCounts counts;

    @Inject
    UserTransaction transaction;

    @Test
    void anExceptionAndARollbackCountButATypedConsumersFailureDoesNot() throws Exception {
        assertThatThrownBy(() -> outbox.receive("refusals", new Refused("42")));
        assertThatThrownBy(() -> inbox.process(ReceivedEvent.of("1"), "throws", () -> {
                    throw new IllegalStateException();
                }))
                .isInstanceOf(IllegalStateException.class);
        transaction.begin();
        inbox.process(ReceivedEvent.of("1"), "rolls-back", () -> {});
        transaction.rollback();
        transaction.begin();
        inbox.process(ReceivedEvent.of("1"), "commits", () -> {});
        transaction.commit();

        assertThat(counts.count("typed", InboxCounts.Kind.FAILED)).isPositive();
        assertThat(counts.count("rolls-back", InboxCounts.Kind.FAILED)).isZero();
        assertThat(((InboxOnlyConsumer.Source) counts).inboxOnlyConsumers())
                .extracting(
                        InboxOnlyConsumer::name,
                        each -> each.failures() == null ? 0 : each.failures().count())
                .containsExactly(tuple("commits", 0L), tuple("rolls-back", 1L), tuple("throws", 1L));
    }
}
