package org.eeoutbox.relay.delivery.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eeoutbox.relay.delivery.broker.AckWindow.Slot;
import org.junit.jupiter.api.Test;

class AckWindowTest {

    private final List<String> steps = new ArrayList<>();
    private final AckWindow window = new AckWindow(3, () -> steps.add("room"));

    private void ack(Slot slot, String name) {
        respond(slot, name, CompletableFuture.completedFuture(null));
    }

    private void respond(Slot slot, String name, CompletableFuture<?> result) {
        window.finish(slot, () -> {
            steps.add(name);
            return result;
        });
    }

    /** A thread that is waiting for the window to drain. */
    private Thread draining() {
        Thread thread = new Thread(() -> {
            try {
                window.awaitDrained(System.nanoTime() + Duration.ofHours(1).toNanos());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        thread.setDaemon(true);
        thread.start();
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> thread.getState() == Thread.State.TIMED_WAITING || !thread.isAlive());
        assertThat(thread.isAlive()).as("it waits").isTrue();
        return thread;
    }

    private static void awaitEnd(Thread thread) {
        await().pollInterval(Duration.ofMillis(1)).until(() -> !thread.isAlive());
    }

    @Test
    void anAckMakesRoomForMessagesAndBytes() {
        Slot large = add("p", 16L << 20);
        assertThat(window.hasRoom()).isFalse();
        ack(large, "large");

        Slot first = add("p", 1);
        add("p", 1);
        assertThat(window.hasRoom()).isTrue();
        add("p", 1);
        assertThat(window.hasRoom()).isFalse();

        ack(first, "first");
        assertThat(window.hasRoom()).isTrue();
    }

    @Test
    void aFailureCountsDuringItsRetryAndUntilItsMessageIsFinished() {
        Slot first = add("p", 0);
        Slot second = add("p", 0);
        add("q", 0);
        assertThat(window.hasFailures()).isFalse();

        window.failed(second);
        assertThat(window.hasFailures()).isTrue();
        window.start(second);
        assertThat(window.hasFailures()).isTrue();

        ack(second, "second");
        assertThat(window.hasFailures()).as("while its ack waits for the first").isFalse();
        ack(first, "first");
        assertThat(steps).containsSubsequence("first", "second");
    }

    @Test
    void laterAcksWaitForANackAndThenReportTheRoom() {
        CompletableFuture<Void> nacked = new CompletableFuture<>();
        respond(add("p", 0), "nack1", nacked);
        ack(add("p", 0), "ack2");
        assertThat(steps).containsExactly("nack1");

        nacked.complete(null);

        assertThat(steps).containsExactly("nack1", "ack2", "room");
    }

    @Test
    void onlyLaterMessagesOfItsPartitionFollowADroppedOne() {
        Slot before = add("p", 0);
        Slot dropped = add("p", 0);
        Slot behind = add("p", 0);
        Slot elsewhere = add("q", 0);

        window.drop(dropped);

        assertThat(List.of(before, dropped, behind, elsewhere))
                .filteredOn(window::followsDropped)
                .containsExactly(behind);
    }

    @Test
    void duringAStopOnlyStartedMessagesAndThoseBeforeThemStart() {
        Slot before = add("p", 0);
        Slot started = add("p", 0);
        Slot behind = add("p", 0);
        window.start(started);

        window.stop();

        assertThat(List.of(before, started, behind)).filteredOn(window::start).containsExactly(before, started);
    }

    @Test
    void drainingEndsWithTheAckOfTheLastStartedMessage() {
        Slot started = add("p", 0);
        add("p", 0);
        window.start(started);
        Thread stopping = draining();

        ack(started, "ack");

        awaitEnd(stopping);
    }

    @Test
    void drainingEndsWhenTheFirstMessageFails() {
        Slot started = add("p", 0);
        window.start(started);
        Thread stopping = draining();

        window.failed(started);

        awaitEnd(stopping);
    }

    @Test
    void aDroppedMessageMakesRoom() {
        window.drop(add("p", 16L << 20));

        assertThat(window.hasRoom()).isTrue();
    }

    @Test
    void drainingEndsAtTheDeadline() throws InterruptedException {
        window.start(add("p", 0));
        long deadline = System.nanoTime() + Duration.ofMillis(5).toNanos();

        window.awaitDrained(deadline);

        assertThat(System.nanoTime() - deadline).isNotNegative();
    }

    /** Adds a message that is in no order with any other. */
    private Slot add(String partition, long payloadBytes) {
        return window.add(partition, new Object(), payloadBytes);
    }
}
