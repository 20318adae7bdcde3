package org.eeoutbox.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.delivery.Nodes.eventually;
import static org.eeoutbox.tests.delivery.SickConsumers.CALLS;
import static org.eeoutbox.tests.delivery.SickConsumers.RUNNING;
import static org.eeoutbox.tests.delivery.SickConsumers.aggregates;
import static org.eeoutbox.tests.delivery.SickConsumers.events;
import static org.eeoutbox.tests.delivery.SickConsumers.log;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.naming.InitialContext;
import javax.sql.DataSource;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Slow calls leave the application room in its pool of 20, and otherwise run as they do in a pool without limit. */
@OutboxTest(
        beans = SickConsumers.class,
        config = {
            SickConsumers.CHANNELS,
            "outbox.consumer.refunds.on-failure=retry",
            "outbox.consumer.timeout=off",
            "outbox.consumer.orders.concurrency=2",
            "outbox.consumer.returns.concurrency=2",
            "outbox.consumer.refunds.concurrency=2"
        })
@Tag("smoke")
class SharedPoolTest extends SickConsumerCase {

    private static final Duration SLOW_AFTER = Duration.ofSeconds(5);

    @Test
    void threeHangingChannelsLeaveRoomWithAndWithoutParking() throws Exception {
        Nodes.Node node = nodes.start();
        SickConsumers.service = (event, metadata) -> answer.acquireUninterruptibly();
        List<String> all = new ArrayList<>();
        for (String channel : List.of("orders", "returns", "refunds")) {
            all.addAll(aggregates(channel, 15));
            fire(channel, aggregates(channel, 15), 1);
        }
        eventually().until(() -> RUNNING.get() >= 6);

        passTimeUntil(SLOW_AFTER, () -> log("OUTBOX-377").size() >= 3 && RUNNING.get() >= 10);
        for (int round = 0; round < 3; round++) {
            nodes.advance(Duration.ofMinutes(1));
            node.awaitWatchdog();
        }

        assertThat(RUNNING.get()).isLessThanOrEqualTo(14);
        takeAtOnce(6);
        List<String> later = aggregates("later", 5);
        fire("orders", later, 1);
        awaitShipped(events(later, 1));
        recover();
        all.addAll(later);
        assertDrained(all, 1);
        assertThat(CALLS).doesNotHaveDuplicates();
    }

    /** Twelve hanging calls use up the share of the pool that slow calls get, so each further call needs part of the reserve. */
    @Test
    void soundEventsPassFourHangingOnesOnEachOfThreeChannels() {
        List<String> channels = List.of("orders", "returns", "refunds");
        SickConsumers.service = (event, metadata) -> {
            if (event.startsWith("hanging")) {
                answer.acquire();
            }
        };
        Nodes.Node node = nodes.start();
        for (int round = 1; round <= 2; round++) {
            for (String channel : channels) {
                fire(channel, aggregates("hanging-" + round + channel, 2), 1);
            }
            int hanging = 6 * round;
            passTimeUntil(Duration.ZERO, () -> answer.getQueueLength() == hanging);
            nodes.advance(SLOW_AFTER);
            node.awaitWatchdog();

            for (String channel : channels) {
                List<String> sound = aggregates("sound-" + round + channel, 3);
                fire(channel, sound, 1);
                // The clock must not jump, or these calls would count as slow.
                passTimeUntil(Duration.ZERO, () -> SickConsumers.billed().containsAll(events(sound, 1)));
            }
            assertThat(answer.getQueueLength()).as("calls that still hang").isEqualTo(hanging);
        }
    }

    private static void takeAtOnce(int connections) throws Exception {
        if (connections > 0) {
            try (Connection connection =
                    InitialContext.<DataSource>doLookup("java:app/jdbc/shop").getConnection()) {
                assertThat(connection.isValid(0)).isTrue();
                takeAtOnce(connections - 1);
            }
        }
    }

    @Test
    void longCallsThatSucceedGetEverySpareThread() {
        nodes.start();
        SickConsumers.service = (event, metadata) -> answer.acquire();
        List<String> all = aggregates("a", 12);
        fire("refunds", all, 1);

        passTimeUntil(SLOW_AFTER, () -> RUNNING.get() == 10);

        recover();
        assertDrained(all, 1);
        assertThat(CALLS).doesNotHaveDuplicates();
    }

    @Test
    void fourCallsThatWaitForEachOtherFinishOnAChannelWithOneThread() {
        CountDownLatch together = new CountDownLatch(4);
        SickConsumers.service = (event, metadata) -> {
            together.countDown();
            together.await();
        };
        List<String> all = aggregates("a", 4);
        nodes.start()
                .receive(
                        "payments",
                        all.stream().map(each -> Records.paid(each, 1)).toList());

        passTimeUntil(SLOW_AFTER, () -> together.getCount() == 0);

        assertDrained(all, 1);
        assertThat(CALLS).doesNotHaveDuplicates();
    }
}
