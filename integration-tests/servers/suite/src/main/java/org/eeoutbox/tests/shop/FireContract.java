package org.eeoutbox.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxSchedule;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** If {@code fire} returns, the event commits with the data. If it throws, the commit fails with that cause. */
@NullMarked
@SuppressWarnings("NullAway.Init")
abstract class FireContract extends CapturedRows {

    @Inject
    Shop shop;

    @Inject
    Outbox outbox;

    @Inject
    OutboxSchedule schedule;

    @Inject
    Reviews reviews;

    @Test
    void anEventPrecedesItsFollowUpsAndHasWhatItsObserversAdded() throws SQLException {
        reviews.storeAndTry(() -> submit("1"));

        assertThat(rows())
                .extracting(Row::type)
                .containsExactly("order.submitted", "order.placed", "order.placed", "order.placed");
        assertThat(rows()).extracting(Row::sequence).containsExactly(1L, 2L, 3L, 4L);
        assertThat(rows()).extracting(Row::id).isSorted();
        assertThat(rows().get(0).payload()).contains("[\"first\",\"plain\",\"last\"]");
    }

    @Test
    void anObserversCaughtExceptionFailsTheCommit() throws SQLException {
        for (String observer : List.of("first", "plain", "last")) {
            assertCommitFails(() -> submit(observer), "Declined by " + observer);
        }
    }

    @Test
    void soDoesThatOfAnEarlyObserverOfAnotherInterface() throws SQLException {
        assertCommitFails(() -> shop.fireWithoutTransaction(new Reviews.CardSettlement("1")), "Declined by the audit");
    }

    @Test
    void aCaughtRefusalFailsTheCommit() throws SQLException {
        OutboxMessage astray =
                OutboxMessage.about("order", "1").type("t").channel("nowhere").build();

        assertCommitFails(() -> shop.fireWithoutTransaction(new Unserialisable()), "OutboxPayloadException");
        assertCommitFails(() -> submit(" "), "aggregate id");
        assertCommitFails(() -> outbox.append(astray), "'nowhere'");
        assertCommitFails(() -> schedule.cancel(astray), "Cannot cancel");
    }

    private void submit(String id) {
        shop.fireWithoutTransaction(new Reviews.Submitted(id, new ArrayList<>()));
    }

    private void assertCommitFails(Runnable publish, String cause) throws SQLException {
        assertThatThrownBy(() -> reviews.storeAndTry(publish)).hasStackTraceContaining(cause);
        assertNothing();
    }
}
