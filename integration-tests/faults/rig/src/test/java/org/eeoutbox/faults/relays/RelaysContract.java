package org.eeoutbox.faults.relays;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.eeoutbox.relay.engine.Relay;
import org.junit.jupiter.api.Test;

/** How relays share the work, whichever database they have. */
abstract class RelaysContract extends RelaysFixture {

    /** So slow, in milliseconds, that one relay is not done before another has begun. */
    private static final long UNTIL_OTHERS_JOIN = 50;

    @Test
    void twentyRelaysThatStartTogetherPublishEachRowOnceAndInOrder() throws Exception {
        topic.answerAfter(UNTIL_OTHERS_JOIN);
        List<UUID> ids = store(100, 20);
        CountDownLatch start = new CountDownLatch(1);
        ExecutorService nodes = Executors.newFixedThreadPool(20);
        List<Future<?>> started = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Relay relay = relay("node-" + i, database(), System::nanoTime, config(20, 3));
            started.add(nodes.submit(() -> {
                start.await();
                relay.start();
                return null;
            }));
        }
        start.countDown();
        for (Future<?> node : started) {
            node.get();
        }
        nodes.shutdown();
        // On a busy machine, the first relay can drain the first backlog before any other has connected.
        ids.addAll(store("b", 100, 20));
        eventually().until(() -> topic.shares().size() > 1);
        topic.answerAfter(0);
        drained();
        assertThat(topic.ids()).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(topic.isInOrder()).isTrue();
    }

    @Test
    void aNewcomerGetsAShareWithinSeconds() throws SQLException {
        topic.answerAfter(UNTIL_OTHERS_JOIN);
        store(80, 100);
        relay("first", database(), System::nanoTime, config(20, 3)).start();
        eventually().until(() -> topic.sends().size() > 100);
        relay("newcomer", database(), System::nanoTime, config(20, 3)).start();
        await().atMost(Duration.ofSeconds(10)).until(() -> topic.shares().getOrDefault("newcomer", 0L) > 100);
        topic.answerAfter(0);
        drained();
        assertThat(topic.ids()).hasSize(8_000).doesNotHaveDuplicates();
        assertThat(topic.isInOrder()).isTrue();
    }

    @Test
    void theWorkOfARelayThatStopsGoesToTheOthersWithinSeconds() throws SQLException {
        topic.answerAfter(UNTIL_OTHERS_JOIN);
        store(80, 100);
        Relay leaving = relay("leaving", database(), System::nanoTime, config(20, 3));
        leaving.start();
        eventually().until(() -> topic.sends().size() > 100);
        relay("staying", database(), System::nanoTime, config(20, 3)).start();
        leaving.stop(Duration.ofSeconds(2));
        int before = topic.shares().getOrDefault("staying", 0L).intValue();
        await().atMost(Duration.ofSeconds(10)).until(() -> topic.shares().getOrDefault("staying", 0L) > before + 500);
        topic.answerAfter(0);
        drained();
        assertThat(topic.ids()).hasSize(8_000).doesNotHaveDuplicates();
    }

    @Test
    void thePoisonOfOneRowIsTastedOncePerAttemptHoweverManyNodesThereAre() throws SQLException {
        UUID poison = store(8, 4).get(0);
        topic.refuse(event -> event.id().equals(poison));
        for (int i = 0; i < 8; i++) {
            relay("node-" + i).start();
        }
        eventually().until(() -> number("SELECT COUNT(*) FROM outbox_quarantine") == 1);
        assertThat(topic.sends().stream().filter(sent -> sent.event().id().equals(poison)))
                .hasSize(CONFIG.retry().maxAttempts());
        assertThat(number("SELECT attempts FROM outbox_quarantine"))
                .isEqualTo(CONFIG.retry().maxAttempts());
        eventually().until(() -> topic.ids().size() == 28);
        assertThat(number("SELECT COUNT(*) FROM outbox_waiting"))
                .as("its successors")
                .isEqualTo(3);
    }
}
