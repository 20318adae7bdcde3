package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Ledger.SCRIPTS;
import static org.eeoutbox.tests.delivery.Nodes.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.eeoutbox.testing.junit.OutboxTest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The third call of a batch of five ends the database's transaction, which JTA does not notice. */
@NullMarked
@OutboxTest(
        beans = {Ledger.class, BatchCommitsTest.Notices.class},
        config = {
            "outbox.attempts.max=1",
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.slow.connector=smallrye-kafka",
            "mp.messaging.incoming.timed.connector=smallrye-kafka",
            "mp.messaging.incoming.mixed.connector=smallrye-kafka",
            "outbox.consumer.payments.batch-size=5",
            "outbox.consumer.payments.on-failure=skip",
            "outbox.consumer.payments.slow-after=1h"
        })
@Tag("smoke")
@Tag("guard")
class BatchCommitsTest {

    record Notice() {}

    @ApplicationScoped
    static class Notices {
        void observe(@Observes(during = TransactionPhase.AFTER_COMPLETION) Notice notice) {}
    }

    @Inject
    Event<Notice> notice;

    @Inject
    @Any
    Instance<Object> beans;

    private Nodes nodes;

    @BeforeEach
    void prepare() {
        Ledger.reset();
        nodes = new Nodes(beans);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMMIT", "CREATE TABLE scratch (id integer)"})
    void theEventsBehindACallThatCommitsAreStillDelivered(String statement) {
        SCRIPTS.put("a3", books -> {
            Effects.update(statement);
            Effects.add("after");
        });

        deliver();

        assertThat(Effects.all()).containsExactly("a1", "a2", "a3", "after", "a4", "a5");
        assertThat(Ledger.transactions()).contains("a1 a2 a3");
    }

    @Test
    void aCallThatCommitsAndThenThrowsRepeatsNothing() {
        SCRIPTS.put("a3", books -> {
            Effects.update("COMMIT");
            Effects.add("after");
            throw new IllegalStateException("The call fails after its commit.");
        });

        deliver();

        assertThat(Effects.all()).containsExactly("a1", "a2", "a3", "a4", "a5");
        assertThat(Ledger.transactions()).contains("a1 a2 a3");
    }

    /** Without the commit, such an observer has the call repeated alone. */
    @Test
    void aCallThatCommitsAndThenNotifiesAnObserverKeepsItsLaterWrites() {
        SCRIPTS.put("a3", books -> {
            Effects.update("COMMIT");
            notice.fire(new Notice());
            Effects.add("after");
        });

        deliver();

        assertThat(Effects.all()).containsExactly("a1", "a2", "a3", "after", "a4", "a5");
        assertThat(Ledger.transactions()).contains("a1 a2 a3");
    }

    @Test
    void theEventsBeforeACallThatRollsBackAreDeliveredAgain() {
        AtomicBoolean first = new AtomicBoolean(true);
        SCRIPTS.put("a3", books -> {
            if (first.getAndSet(false)) {
                Effects.update("ROLLBACK");
            }
            Effects.add("after");
        });

        deliver();

        assertThat(Effects.all()).containsExactly("a1", "a2", "a3", "after", "a4", "a5");
        assertThat(Ledger.CALLS).containsExactly("a1", "a2", "a3", "a1", "a2", "a3", "a4", "a5");
    }

    private void deliver() {
        List<String> acked = nodes.start()
                .receive(
                        "payments",
                        Stream.of(1, 2, 3, 4, 5).map(n -> Records.paid("a", n)).toList());
        eventually().until(() -> acked.size() == 5);
    }
}
