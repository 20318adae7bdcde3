package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.Records.at;
import static org.eeoutbox.tests.delivery.Records.foreign;
import static org.eeoutbox.tests.delivery.Records.paid;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parking on a broker's channel, with gaps, duplicates and operators. */
@OutboxTest(
        beans = ParkingHistoriesTest.App.class,
        config = {
            "outbox.attempts.min-delay=1ms",
            "outbox.inbox.strict.order=reject",
            "mp.messaging.incoming.strict.connector=smallrye-kafka",
            "mp.messaging.incoming.plain.connector=smallrye-kafka",
            "mp.messaging.incoming.lossy.connector=smallrye-kafka",
            "outbox.consumer.lossy.on-failure=skip"
        })
@Tag("smoke")
@Tag("guard")
public class ParkingHistoriesTest {

    static final Set<String> FAILING = ConcurrentHashMap.newKeySet();
    private static final Intent WHY = Intent.because("test");

    public static class App {
        @ConsumedEvent(type = "paid")
        public record Paid(String name) {}

        @ApplicationScoped
        public static class Consumers {
            @Incoming("payments")
            @Idempotent("billing")
            public void billing(Paid event) {
                work(event);
            }

            @Incoming("strict")
            @Idempotent("strict")
            public void strict(Paid event) {
                work(event);
            }

            @Incoming("lossy")
            @Idempotent("strict")
            public void lossy(Paid event) {
                work(event);
            }

            @Incoming("plain")
            public void plain(Paid event) {
                work(event);
            }

            private static void work(Paid event) {
                if (FAILING.contains(event.name())) {
                    throw new IllegalStateException("Cannot process " + event.name());
                }
                Effects.add(event.name());
            }
        }
    }

    @Inject
    TestOutbox outbox;

    @Inject
    @Any
    Instance<Object> beans;

    private Nodes nodes;
    private Nodes.Node node;

    @BeforeEach
    void prepare() {
        Effects.create();
        FAILING.clear();
        nodes = new Nodes(beans);
        node = nodes.start();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** Returns when all are acked, and the relay has nothing left to try. */
    private void receive(String channel, Envelope... events) {
        List<String> acked = node.receive(channel, List.of(events));
        eventually().until(() -> acked.size() == events.length);
        settle();
    }

    private static void settle() {
        String work = "SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting WHERE reason <> 'blocked'";
        eventually().until(() -> Effects.strings(work).isEmpty());
    }

    private static List<UUID> quarantined() {
        return Effects.strings("SELECT id FROM outbox_quarantine ORDER BY position").stream()
                .map(UUID::fromString)
                .toList();
    }

    private static String errors() {
        return "in quarantine: " + Effects.strings("SELECT error FROM outbox_quarantine");
    }

    private void fixAndRepublish() {
        FAILING.clear();
        // An event can use up its attempts before its predecessor has been retried.
        for (int round = 0; round < 5; round++) {
            quarantined().forEach(id -> outbox.operations().republish(id, WHY));
            settle();
        }
    }

    private void discard() {
        assertThat(outbox.operations().discard(quarantined().get(0), WHY).done())
                .isTrue();
        settle();
    }

    /** The topic was recreated, or the consumer has moved to a mirror, while an event was in quarantine. */
    @Test
    void aSuccessorWaitsAlthoughItsOffsetIsLower() {
        FAILING.add("a2");
        receive("payments", at(5000, paid("a", 1)), at(5001, paid("a", 2)));
        receive("payments", at(0, paid("a", 3)));

        fixAndRepublish();

        assertThat(Effects.all()).containsExactly("a1", "a2", "a3");
    }

    @Test
    void aRecordWithoutASequenceWaitsInARecreatedTopicToo() {
        FAILING.add("old");
        receive("plain", at(5000, 1, foreign("1", "a", "old")), at(0, 2, foreign("2", "a", "new")));

        fixAndRepublish();

        assertThat(Effects.all()).containsExactly("old", "new");
    }

    /** A mirror keeps the timestamps, and the records of one burst often have the same. */
    @Test
    void theInboxTellsANewRecordInAMirrorFromARedelivery() {
        Envelope done = at(5000, 1, foreign("1", "a", "done"));
        FAILING.add("old");
        receive("payments", done, at(5001, 1, foreign("2", "a", "old")));
        receive("payments", done, at(0, 1, foreign("3", "a", "new")));

        assertThat(Effects.all()).containsExactly("done");
        assertThat(Effects.strings("SELECT id FROM outbox_waiting"))
                .as("only the new record is parked behind the quarantined one")
                .hasSize(1);
        fixAndRepublish();

        assertThat(Effects.all()).containsExactly("done", "old", "new");
    }

    /** Without offsets, a1 cannot be told from a redelivery. */
    @Test
    void anEventDoesNotPassAnEarlierOneThatIsParkedBehindALaterOne() {
        FAILING.addAll(List.of("a5", "a1"));
        receive("plain", paid("a", 5), paid("a", 1), paid("a", 3));

        fixAndRepublish();

        assertThat(Effects.all()).containsExactly("a5", "a1", "a3");
    }

    /** The broker has lost events, and the producer replays them. */
    @ParameterizedTest(name = "{0}, on Kafka: {1}, failing: {2}")
    @CsvSource({
        "1 3 4 2 5, false, none",
        "1 3 4 2 5, true, none",
        "1 3 4 2 5, true, a2",
        "1 5 4 3 2, true, none",
        "1 3 5 4 2, false, a4"
    })
    void theMissingEventClosesAGap(String arrivals, boolean kafka, String failing) {
        FAILING.add(failing);
        long offset = 0;
        for (String sequence : arrivals.split(" ", -1)) {
            Envelope event = paid("a", Long.parseLong(sequence));
            receive("strict", kafka ? at(offset++, event) : event);
        }

        fixAndRepublish();

        assertThat(Effects.all()).as(errors()).containsExactly("a1", "a2", "a3", "a4", "a5");
    }

    @Test
    void aLateEventDoesNotPassTheQueueWhenTheInboxHasForgottenItsAggregate() {
        FAILING.add("a1");
        receive("strict", paid("a", 1), paid("a", 3));
        Effects.update("DELETE FROM outbox_inbox_sequence");
        receive("strict", paid("a", 2));

        fixAndRepublish();

        assertThat(Effects.all()).as(errors()).containsExactly("a1", "a2", "a3");
    }

    @Test
    void aRedeliveryOfParkedEventsCallsNobody() {
        FAILING.add("a1");
        receive("strict", at(0, paid("a", 1)), at(1, paid("a", 2)));
        FAILING.clear();

        receive("strict", at(0, paid("a", 1)), at(1, paid("a", 2)));

        assertThat(Effects.all()).isEmpty();
        assertThat(outbox.pending()).hasSize(1);
    }

    @Test
    void aDiscardEndsTheWaitForAnEventThatIsLostForGood() {
        receive("strict", paid("a", 1), paid("a", 3), paid("a", 4));

        discard();

        assertThat(Effects.all()).as(errors()).containsExactly("a1", "a4");
    }

    @Test
    void aDiscardDoesNotHideTheGapBehindIt() {
        FAILING.add("a2");
        receive("strict", paid("a", 1), paid("a", 2), paid("a", 4));
        discard();
        receive("strict", paid("a", 3));

        fixAndRepublish();

        assertThat(Effects.all()).as(errors()).containsExactly("a1", "a3", "a4");
    }

    @Test
    void theSuccessorsOfASkippedEventAreNotSkippedForItsGap() {
        FAILING.add("a2");

        receive("lossy", paid("a", 1), paid("a", 2), paid("a", 3));

        assertThat(Effects.all()).containsExactly("a1", "a3");
    }

    /** With duplicates, the relay has crashed between the ack and the settlement of a1 and a2. */
    @ParameterizedTest(name = "with duplicates: {0}")
    @ValueSource(booleans = {false, true})
    void aDiscardShowsNoGap(boolean duplicates) {
        FAILING.add("a2");
        receive("strict", at(0, paid("a", 1)), at(1, paid("a", 2)));
        if (duplicates) {
            receive("strict", at(2, paid("a", 1)), at(3, paid("a", 2)));
        }
        receive("strict", at(4, paid("a", 3)));

        discard();

        assertThat(Effects.all()).as(errors()).containsExactly("a1", "a3");
    }

    /** A stream processor copies its input's headers to each record that it derives. */
    @Test
    void differentRecordsWithOneIdReachAConsumerWithoutTheInbox() {
        receive("plain", at(0, foreign("1", "a", "line1")), at(1, foreign("1", "b", "line2")));
        FAILING.addAll(List.of("line3", "line4"));
        receive("plain", at(2, foreign("2", "a", "line3")), at(3, foreign("2", "b", "line4")));

        fixAndRepublish();

        assertThat(Effects.all()).containsExactlyInAnyOrder("line1", "line2", "line3", "line4");
    }
}
