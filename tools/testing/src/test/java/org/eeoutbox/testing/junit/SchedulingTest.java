package org.eeoutbox.testing.junit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PostPersist;
import jakarta.transaction.RollbackException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.AvailableAt;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxSchedule;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.Outboxed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(
        beans = SchedulingTest.Library.class,
        config = {"outbox.inbox.desk.order=reject", "mp.messaging.outgoing.fees.connector=smallrye-kafka"})
@Tag("smoke")
class SchedulingTest {

    public static final class Library {
        private Library() {}

        public record LoanId(long value) {}

        @Outboxed(aggregate = "loan", type = "loan.overdue", channel = "loans", ordered = false)
        public record Overdue(
                @AggregateId LoanId loan, @AvailableAt Instant due) {}

        /** Ordered, as by default. */
        @Outboxed(aggregate = "loan", type = "loan.notice", channel = "loans")
        public record Notice(
                @AggregateId long loan,
                String text,
                @AvailableAt Optional<Duration> delay) {}

        @Outboxed(aggregate = "loan", type = "loan.fee", channel = "fees")
        public interface Fee {
            @AggregateId
            long loan();
        }

        public record LateFee(long loan, @AvailableAt Instant due) implements Fee {}

        @Outboxed(aggregate = "card", type = "card.expired", channel = "fees")
        public record CardExpired(
                @AggregateId UUID card, @AvailableAt Duration validity) {}

        @Entity(name = "Receipt")
        public static class Receipt {
            @Id
            UUID id = UUID.randomUUID();

            transient Runnable listener = () -> {};

            @PostPersist
            void stored() {
                listener.run();
            }
        }

        @ApplicationScoped
        public static class Desk {
            private final List<String> seen = new CopyOnWriteArrayList<>();

            @Inject
            OutboxSchedule schedule;

            @PersistenceContext
            EntityManager em;

            public void store(Receipt receipt) {
                em.persist(receipt);
            }

            @Incoming("loans")
            @Idempotent("desk")
            public void on(Notice notice) {
                seen.add(notice.text());
            }

            @Incoming("loans")
            @Idempotent("desk")
            public void on(Overdue overdue) {
                seen.add("overdue, in time: "
                        + schedule.cancel(Overdue.class, overdue.loan()).inTime());
            }

            public List<String> seen() {
                return seen;
            }
        }
    }

    private static final Library.LoanId LOAN = new Library.LoanId(7);

    @Inject
    TestOutbox outbox;

    @Inject
    OutboxSchedule schedule;

    @Inject
    Outbox messages;

    @Inject
    Event<Object> events;

    @Inject
    Library.Desk desk;

    private static Library.Overdue overdueIn(Duration time) {
        return new Library.Overdue(LOAN, Instant.now().plus(time));
    }

    private static Library.Notice notice(String text, Duration delay) {
        return new Library.Notice(7, text, Optional.ofNullable(delay));
    }

    private int cancelOverdue(Object id) {
        return schedule.cancel(Library.Overdue.class, id).count();
    }

    @Test
    void anEventIsPublishedWhenTimeHasAdvancedToItsRescheduledTime() {
        outbox.inTransaction(() -> events.fire(overdueIn(ofDays(1))));
        Library.Overdue extended = overdueIn(ofDays(3));
        outbox.inTransaction(() -> {
            assertThat(cancelOverdue(LOAN)).isOne();
            events.fire(extended);
        });
        outbox.inRolledBackTransaction(() -> assertThat(cancelOverdue("7")).isOne());

        outbox.advanceTime(ofDays(2));
        outbox.relay();
        assertThat(outbox.published()).isEmpty();
        assertThat(outbox.scheduled(Library.Overdue.class)).containsExactly(extended);

        outbox.advanceTime(ofDays(1));
        outbox.relay();
        assertThat(outbox.published(Library.Overdue.class)).containsExactly(extended);
        assertThat(desk.seen()).containsExactly("overdue, in time: false");
    }

    @Test
    void aCancellationIncludesWhatItsTransactionHasFiredEarlier() {
        outbox.inTransaction(() -> {
            events.fire(overdueIn(ofDays(-1)));
            events.fire(overdueIn(ofDays(1)));
            assertThat(cancelOverdue(7)).isEqualTo(2);
            assertThat(cancelOverdue(7L)).isZero();
        });

        assertThat(outbox.committed()).isEmpty();
    }

    @Test
    void anEntityListenerReschedulesDuringTheCommit() {
        outbox.inTransaction(() -> events.fire(overdueIn(ofDays(1))));
        Library.Overdue last = overdueIn(ofDays(3));
        outbox.inTransaction(() -> {
            events.fire(overdueIn(ofDays(2)));
            Library.Receipt receipt = new Library.Receipt();
            receipt.listener = () -> {
                assertThat(cancelOverdue(LOAN)).isEqualTo(2);
                events.fire(last);
            };
            desk.store(receipt);
        });

        assertThat(outbox.committed(Library.Overdue.class)).containsExactly(last);
    }

    @Test
    void anEntityListenerCancelsInATransactionThatFiresNothing() {
        outbox.inTransaction(() -> events.fire(overdueIn(ofDays(1))));
        outbox.inTransaction(() -> {
            Library.Receipt receipt = new Library.Receipt();
            receipt.listener = () -> assertThat(cancelOverdue(LOAN)).isOne();
            desk.store(receipt);
        });

        assertThat(outbox.committed()).isEmpty();
    }

    @Test
    void anIdMatchesInAnySpelling() {
        UUID card = UUID.fromString("abcdef01-2345-4789-abcd-ef0123456789");
        outbox.inTransaction(() -> {
            events.fire(new Library.CardExpired(card, ofDays(1)));
            events.fire(overdueIn(ofDays(1)));
        });
        outbox.inTransaction(() -> {
            schedule.cancel(Library.CardExpired.class, card.toString().toUpperCase(Locale.ROOT));
            cancelOverdue("007");
        });

        assertThat(outbox.committed()).isEmpty();
    }

    @Test
    void anIdThatNoEventCanHaveIsNotReportedAsTooLate() {
        assertRollsBack(() -> {
            assertThatThrownBy(() -> schedule.cancel(Library.CardExpired.class, 7L))
                    .isInstanceOf(OutboxMessageException.class)
                    .hasMessageContaining("not a UUID");
            assertThatThrownBy(() -> cancelOverdue(UUID.randomUUID()))
                    .isInstanceOf(OutboxMessageException.class)
                    .hasMessageContaining("not an integer");
        });
    }

    @Test
    void scheduledEventsOfAnOrderedClassLeaveNoGapAndHoldUpNothing() {
        outbox.inTransaction(() -> {
            events.fire(notice("first", null));
            events.fire(notice("cancelled", ofHours(1)));
            events.fire(notice("second", null));
        });
        outbox.inTransaction(() -> {
            events.fire(notice("third", null));
            assertThat(schedule.cancel(Library.Notice.class, 7).count()).isOne();
            events.fire(notice("later", ofHours(1)));
        });
        outbox.relay();
        assertThat(desk.seen()).containsExactly("first", "second", "third");

        outbox.releaseDelayed();
        outbox.relay();
        assertThat(desk.seen()).containsExactly("first", "second", "third", "later");
    }

    @Test
    void aMessageIsCancelledOnlyIfItIsCancellable() {
        OutboxMessage like =
                OutboxMessage.about("loan", "7").type("raw").channel("fees").build();
        OutboxMessage delayed = like.toBuilder()
                .unordered()
                .availableAt(Instant.now().plus(ofDays(1)))
                .build();
        outbox.inTransaction(() -> {
            messages.append(delayed);
            messages.append(delayed.toBuilder().cancellable().build());
        });
        outbox.inTransaction(() -> assertThat(schedule.cancel(like).count()).isOne());

        outbox.advanceTime(ofDays(1));
        outbox.relay();
        assertThat(outbox.published()).hasSize(1);
    }

    @Test
    void mistakesAreExplainedAndCancelNothing() {
        outbox.inTransaction(
                () -> events.fire(new Library.LateFee(7, Instant.now().plus(ofDays(1)))));
        assertThatThrownBy(() -> schedule.cancel(Library.Fee.class, 7))
                .isInstanceOf(OutboxTransactionRequiredException.class);
        assertThatThrownBy(() -> outbox.advanceTime(ofDays(-1))).hasMessageContaining("backwards");
        assertRollsBack(() -> {
            assertThatThrownBy(() -> schedule.cancel(String.class, 7)).hasMessageContaining("not an event class");
            assertThatThrownBy(() -> schedule.cancel(Library.LateFee.class, 7)).hasMessageContaining("all subtypes");
            assertThatThrownBy(() -> cancelOverdue(null)).hasMessageContaining("is null");
            assertThatThrownBy(() -> cancelOverdue(7.0)).hasMessageContaining("java.lang.Double");
            assertThatThrownBy(() -> schedule.cancel(OutboxMessage.about("loan", "7")
                            .type("x")
                            .channel("fee")
                            .build()))
                    .hasMessageContaining("no channel 'fee'");
            assertThatThrownBy(() -> events.fire(new Library.Overdue(LOAN, null)))
                    .isInstanceOf(OutboxMessageException.class)
                    .hasMessageContaining("@AvailableAt 'due'");
        });
        assertThat(outbox.scheduled()).hasSize(1);

        outbox.inTransaction(
                () -> assertThat(schedule.cancel(Library.Fee.class, 7).inTime()).isTrue());
        assertThat(outbox.scheduled()).isEmpty();
    }

    /** A failure dooms its transaction, although the work has caught it. */
    private void assertRollsBack(Runnable work) {
        assertThatThrownBy(() -> outbox.inTransaction(work))
                .isInstanceOf(RollbackException.class)
                .hasCauseInstanceOf(OutboxCaptureException.class);
    }
}
