package org.eeoutbox.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.eeoutbox.nodes.Node.Step;
import org.eeoutbox.testing.internal.RelayContainer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An application consumes its own channel through a broker whose connector disconnects during a pause. The consumer has no inbox,
 * so each repeated call shows. Its channel does not park, since a pause would otherwise park the events instead.
 */
abstract class LoopbackContract {

    static final int EVENTS = 20;
    static final int BLOCKED = 12;

    final String destination = "steps-" + UUID.randomUUID();
    final Map<String, String> settings = new HashMap<>(Map.of(
            "outbox.channels", "steps",
            "outbox.consumer.steps.on-failure", "retry",
            "outbox.consumer.steps.timeout", "off"));

    /** The numbers of the events whose calls have succeeded. */
    final List<Integer> calls = new CopyOnWriteArrayList<>();

    final CompletableFuture<Void> unblock = new CompletableFuture<>();
    private final CompletableFuture<Void> blocked = new CompletableFuture<>();
    volatile boolean failsWhenUnblocked;
    Node node;

    /** Creates {@link #destination}, and adds the channel's keys to the {@link #settings}. */
    abstract void createDestination() throws Exception;

    /** Returns once the broker has had the time to drop whatever a paused node holds, and asserts that it has no consumer. */
    abstract void outlastTimeouts() throws Exception;

    /** How many messages wait in the broker while it has no consumer. */
    abstract long queued() throws Exception;

    @BeforeEach
    void prepare() throws Exception {
        Pause.createTables();
        createDestination();
    }

    @AfterEach
    void stopNode() {
        unblock.complete(null);
        if (node != null) {
            node.close();
        }
        RelayContainer.releaseConfig();
    }

    @Test
    void aPausedLoopbackDisconnectsAndLosesNothing() throws Exception {
        unblock.complete(null);
        startNode();
        eventually().until(node::isReceiving);
        Pause.begin();
        node.heartbeat();
        store(1, EVENTS);

        outlastTimeouts();
        awaitQueued(EVENTS);
        assertThat(node.isDisconnectedForPause()).isTrue();
        assertThat(calls).isEmpty();

        resume();
        assertThat(callsUpToOneMore()).isEqualTo(numbers(1, EVENTS + 1));
    }

    @Test
    void aCallThatIsRunningWhenThePauseBeginsIsNotRepeated() throws Exception {
        startAndBlock();
        Pause.begin();
        node.heartbeat();
        eventually().until(() -> Node.awaitsCalls() || node.isDisconnectedForPause());
        unblock.complete(null);

        eventually().until(node::isDisconnectedForPause);
        assertThat(calls).isEqualTo(numbers(1, BLOCKED));
        resume();
        assertThat(callsUpToOneMore()).isEqualTo(numbers(1, EVENTS + 1));
    }

    final void startNode() {
        node = new Node(true, settings, (any, step) -> work(step.number()));
    }

    private void work(int number) {
        if (number == BLOCKED) {
            blocked.complete(null);
            unblock.join();
            if (failsWhenUnblocked) {
                throw new IllegalStateException("The consumer fails.");
            }
        }
        calls.add(number);
    }

    /** Lets a backlog build up in the broker, and returns once the consumer is in the middle of it. */
    final void startAndBlock() throws Exception {
        String enabled = "mp.messaging.incoming.steps-loopback.enabled";
        settings.put(enabled, "false");
        startNode();
        store(1, EVENTS);
        awaitQueued(EVENTS);
        node.close();
        settings.remove(enabled);
        startNode();
        eventually().until(blocked::isDone);
    }

    private void awaitQueued(int count) {
        eventually().until(() -> {
            node.heartbeat();
            return queued() == count;
        });
    }

    final void resume() {
        Pause.end();
        node.heartbeat();
    }

    /** Any repeated call precedes that of the aggregate's next event. */
    final List<Integer> callsUpToOneMore() {
        store(EVENTS + 1, EVENTS + 1);
        eventually().until(() -> {
            node.heartbeat();
            return calls.contains(EVENTS + 1);
        });
        return List.copyOf(calls);
    }

    private static void store(int from, int to) {
        numbers(from, to).forEach(number -> Pause.store(new Step("a", number)));
    }

    static List<Integer> numbers(int from, int to) {
        return IntStream.rangeClosed(from, to).boxed().toList();
    }
}
