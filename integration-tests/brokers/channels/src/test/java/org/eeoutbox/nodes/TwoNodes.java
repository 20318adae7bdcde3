package org.eeoutbox.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.nodes.Node.Step;
import org.eeoutbox.testing.internal.RelayContainer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two nodes consume one destination without parking, so that the broker keeps every unfinished event. An event's first successful
 * call counts as its effect, as with the inbox.
 */
abstract class TwoNodes {

    static final String INCOMING = "mp.messaging.incoming.steps.";
    private static final int STEPS = 8;
    private static final List<String> AGGREGATES = List.of("a", "b", "c");
    private static final Step THIRD = new Step("a", 3);

    final String destination = "steps-" + UUID.randomUUID();
    final Map<String, String> settings = new HashMap<>(Map.of(
            "outbox.relay", "off",
            "outbox.consumer.steps.on-failure", "retry",
            "outbox.consumer.steps.timeout", "off",
            "outbox.attempts.min-delay", "50ms",
            "outbox.attempts.max-delay", "200ms"));

    private final List<Node> nodes = new ArrayList<>();
    private final Set<Node> working = ConcurrentHashMap.newKeySet();
    private final List<Step> calls = new CopyOnWriteArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();

    /** Creates {@link #destination}, and returns the attributes of a channel that reads it. */
    abstract Map<String, String> createDestination() throws Exception;

    /** Returns once the broker has stored the message. */
    abstract void publish(String aggregate, Map<String, String> headers, byte[] payload) throws Exception;

    /** Whether the docs promise that a nacked event comes again before its successors. */
    boolean redeliversInOrder() {
        return true;
    }

    /** Whether an unacked message makes the broker deliver the acked ones before it again. */
    boolean rollsBackFinishedCalls() {
        return false;
    }

    /** Publishes events of new aggregates until each node has had one. */
    void awaitSubscriptions() {
        eventually().until(() -> {
            publish(new Step(UUID.randomUUID().toString(), 1));
            return working.size() == nodes.size();
        });
    }

    @BeforeEach
    void createTables() {
        Pause.createTables();
    }

    @AfterEach
    void stopNodes() {
        nodes.forEach(Node::close);
        RelayContainer.releaseConfig();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetriedEventPrecedesItsSuccessors(boolean concurrent) throws Exception {
        startNodes(concurrent, (node, step) -> failIf(step.equals(THIRD) && failures.get() < 3));
        publishSteps(AGGREGATES);

        assertInOrder(AGGREGATES);
        assertThat(failures).hasValue(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNackedEventPrecedesItsSuccessors(boolean concurrent) throws Exception {
        assumeTrue(redeliversInOrder());
        settings.putAll(Map.of("outbox.attempts.max", "2", "outbox.consumer.steps.on-failure", "nack"));
        startNodes(concurrent, (node, step) -> failIf(step.equals(THIRD) && failures.get() < 6));
        publishSteps(AGGREGATES);

        assertInOrder(AGGREGATES);
        assertThat(failures).hasValue(6);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOtherNodeContinuesInOrderWhenOneStopsWhileItRetries(boolean concurrent) throws Exception {
        AtomicReference<Node> failing = new AtomicReference<>();
        startNodes(
                concurrent,
                (node, step) ->
                        failIf(step.equals(THIRD) && (failing.compareAndSet(null, node) || failing.get() == node)));
        publishSteps(AGGREGATES);
        eventually().until(() -> failures.get() >= 2);

        failing.get().close();

        assertInOrder(AGGREGATES);
    }

    /** More events than a channel of one at a time prefetches or commits together. */
    @Test
    void otherAggregatesPassAHangingCallAndNoAckDoes() throws Exception {
        AtomicReference<Node> hanging = new AtomicReference<>();
        startNodes(true, (node, step) -> {
            if (step.equals(THIRD) && (hanging.compareAndSet(null, node) || hanging.get() == node)) {
                hang();
            }
        });
        publishSteps(List.of("a"));
        eventually().until(() -> hanging.get() != null);
        List<String> others = IntStream.range(0, 40).mapToObj(i -> "other-" + i).toList();
        publishSteps(others);

        assertInOrder(others);
        assertThat(numbers("a")).containsExactly(1, 2);
        hanging.get().close();
        assertInOrder(List.of("a"));
    }

    /** The pause begins while a message is retried, so the nodes hold messages, and it lasts over a restart. */
    @Test
    void aPausedConsumerLosesNothingAndGoesOnInOrder() throws Exception {
        AtomicBoolean down = new AtomicBoolean(true);
        BiConsumer<Node, Step> work = (node, step) -> failIf(down.get() && step.equals(THIRD));
        startNodes(false, work);
        publishSteps(AGGREGATES);
        eventually().until(() -> failures.get() > 0);

        Pause.begin();
        nodes.forEach(Node::heartbeat);
        nodes.remove(1).close();
        nodes.add(newNode(false, work));
        publishSteps(List.of("later"));
        outlastTimeouts();
        down.set(false);
        assertThat(numbers("later")).isEmpty();

        Pause.end();
        nodes.forEach(Node::heartbeat);
        assertInOrder(List.of("a", "b", "c", "later"));
        int firstUnrepeated = rollsBackFinishedCalls() ? THIRD.number() : 1;
        assertThat(calls)
                .filteredOn(step -> step.aggregate().equals("later") || step.number() >= firstUnrepeated)
                .doesNotHaveDuplicates();
    }

    /** The second event lies before a finished one, but cannot finish during the pause. */
    @Test
    @Timeout(300)
    void aPausedNodeStopsWithoutWaitingForTheGrace() throws Exception {
        CompletableFuture<Void> unblock = new CompletableFuture<>();
        startNodes(true, (node, step) -> {
            if (step.equals(new Step("a", 1))) {
                unblock.join();
            }
        });
        nodes.remove(1).close();
        publish(new Step("a", 1));
        publish(new Step("a", 2));
        List<String> others = IntStream.range(0, 8).mapToObj(i -> "other-" + i).toList();
        for (String other : others) {
            publish(new Step(other, 1));
        }
        eventually().until(() -> others.stream().noneMatch(each -> numbers(each).isEmpty()));
        Pause.begin();
        nodes.get(0).heartbeat();

        nodes.get(0).close(Duration.ofHours(1), () -> unblock.complete(null));

        assertThat(numbers("a")).containsExactly(1);
    }

    /** Returns once the broker has had the time to drop whatever paused nodes hold, if it ever does that. */
    void outlastTimeouts() throws Exception {}

    final void awaitDisconnected() {
        eventually().until(() -> nodes.stream().allMatch(Node::isDisconnectedForPause));
    }

    private static void hang() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException nodeStops) {
            throw new IllegalStateException(nodeStops);
        }
    }

    private void startNodes(boolean concurrent, BiConsumer<Node, Step> work) throws Exception {
        if (concurrent) {
            settings.put("outbox.consumer.steps.concurrency", "8");
        }
        createDestination().forEach((name, value) -> settings.put(INCOMING + name, value));
        for (int i = 0; i < 2; i++) {
            nodes.add(newNode(i == 0, work));
        }
        awaitSubscriptions();
    }

    private Node newNode(boolean first, BiConsumer<Node, Step> work) {
        return new Node(first, settings, (node, step) -> {
            working.add(node);
            work.accept(node, step);
            calls.add(step);
        });
    }

    private void failIf(boolean condition) {
        if (condition) {
            failures.incrementAndGet();
            throw new IllegalStateException("The consumer fails.");
        }
    }

    private void publishSteps(List<String> aggregates) throws Exception {
        for (int number = 1; number <= STEPS; number++) {
            for (String aggregate : aggregates) {
                publish(new Step(aggregate, number));
            }
        }
    }

    private void publish(Step step) throws Exception {
        publish(
                step.aggregate(),
                Map.of(
                        "ce_specversion", "1.0",
                        "ce_id", UUID.randomUUID().toString(),
                        "ce_source", "/test",
                        "ce_type", "step",
                        "ce_aggregatetype", "thing",
                        "ce_subject", step.aggregate()),
                step.json().getBytes(UTF_8));
    }

    private void assertInOrder(List<String> aggregates) {
        eventually()
                .until(() -> aggregates.stream().allMatch(each -> numbers(each).size() == STEPS));
        assertThat(aggregates)
                .allSatisfy(each -> assertThat(numbers(each))
                        .isEqualTo(IntStream.rangeClosed(1, STEPS).boxed().toList()));
    }

    private List<Integer> numbers(String aggregate) {
        return calls.stream()
                .distinct()
                .filter(step -> step.aggregate().equals(aggregate))
                .map(Step::number)
                .toList();
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(100));
    }
}
