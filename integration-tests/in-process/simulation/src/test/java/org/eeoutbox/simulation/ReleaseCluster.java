package org.eeoutbox.simulation;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.simulation.ReleasedCode.Job;
import org.eeoutbox.simulation.SmallRelease.End;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Event;

/** The nodes of one {@link SmallRelease}, on a clock that can skip hours. Confined to one thread. */
final class ReleaseCluster implements AutoCloseable {

    static final List<String> ORDERS = List.of("a", "b", "c");

    /** Events are retried only when an hour is skipped, and no skip makes a call slow. */
    private static final Map<String, String> SETTINGS = Map.of(
            "outbox.attempts.min-delay",
            "PT30M",
            "outbox.attempts.max-delay",
            "PT50M",
            Settings.CONSUMER + "slow-after",
            "PT10H",
            Settings.CONSUMER + "timeout",
            "PT20H");

    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final long PAUSE_NANOS = 10_000_000;
    private static final int POLLS_PER_SECOND = 5;

    private final ReleaseShop shop;
    private final AtomicLong skippedNanos = new AtomicLong();
    private final Map<ReleaseNode, ReleasedCode> running = new LinkedHashMap<>();
    private final List<ReleaseNode> started = new ArrayList<>();

    ReleaseCluster(ReleaseShop shop) {
        this.shop = shop;
    }

    ReleaseNode start(ReleasedCode code, String source, BiConsumer<Consumer, String> calls) {
        ReleaseNode node = startBesideOthers(code, source, calls).join();
        started.add(node);
        running.put(node, code);
        nodes().forEach(ReleaseNode::tick);
        return node;
    }

    void expectRefusal(ReleasedCode code, String source) {
        assertThatThrownBy(startBesideOthers(code, source, (_, _) -> {})::join)
                .hasRootCauseInstanceOf(OutboxConfigurationException.class);
    }

    /** Renews the running nodes' rows until a node has started or is refused. Otherwise its check would wait for them to expire. */
    private CompletableFuture<ReleaseNode> startBesideOthers(
            ReleasedCode code, String source, BiConsumer<Consumer, String> calls) {
        CompletableFuture<ReleaseNode> starting =
                CompletableFuture.supplyAsync(() -> create(code, source, calls), task -> new Thread(task).start());
        await(List.of(), () -> {
            shop.tables.execute("UPDATE outbox_node SET seen_at = CURRENT_TIMESTAMP WHERE id" + in(nodes().stream()));
            return starting.isDone();
        });
        return starting;
    }

    private static String in(Stream<ReleaseNode> nodes) {
        return nodes.map(node -> ", '" + node.id() + "'").collect(joining("", " IN (NULL", ")"));
    }

    private ReleaseNode create(ReleasedCode code, String source, BiConsumer<Consumer, String> calls) {
        Map<String, String> settings = new HashMap<>(SETTINGS);
        if (!source.isEmpty()) {
            settings.put("outbox.source", source);
        }
        List<Class<?>> beans = new ArrayList<>(code.beans());
        beans.add(AlertRules.Registry.class);
        if (shop.local) {
            beans.add(ReleasedCode.FiresPlacements.class);
        }
        return new ReleaseNode(
                "n" + (started.size() + 1),
                shop.application(beans, settings),
                shop,
                calls,
                () -> System.nanoTime() + skippedNanos.get());
    }

    /** A killed node counts as running until {@link #skipHour}. */
    void end(ReleaseNode node, End end) {
        settle();
        running.remove(node);
        if (end == End.KILLED) {
            node.kill();
        } else {
            node.stop(GRACE);
        }
        nodes().forEach(ReleaseNode::tick);
    }

    List<ReleaseNode> nodes() {
        return List.copyOf(running.keySet());
    }

    Set<Job> jobs() {
        return running.values().stream().flatMap(code -> code.jobs().stream()).collect(Collectors.toSet());
    }

    /** Lets one node receive a placement and a refund of each order, and returns those events. */
    List<Event> deliverOn(ReleaseNode node) {
        int before = shop.produced().size();
        if (!shop.local) {
            shop.broker.assignTo(node.name);
        }
        for (String order : ORDERS) {
            shop.produce(order, Event.PLACED);
            shop.produce(order, Event.REFUNDED);
        }
        await(List.of(node), () -> shop.broker.isDrained() && !hasDueRows("'" + Settings.CHANNEL + "'"));
        return shop.produced().stream().skip(before).toList();
    }

    /** Waits until the running nodes have nothing to do. */
    void settle() {
        String channels = consumerNames()
                .map(name -> ", '" + Settings.CHANNEL + "@" + name + "'")
                .collect(joining("", "'" + Settings.CHANNEL + "'", ""));
        await(nodes(), () -> !hasDueRows(channels));
    }

    private Stream<String> consumerNames() {
        return running.values().stream().flatMap(ReleasedCode::consumerNames);
    }

    /** Reads the tables twice, since H2 may miss a row that is moving between them. */
    private boolean hasDueRows(String channels) {
        String rows = "(SELECT channel FROM outbox_event UNION ALL SELECT channel FROM outbox_waiting"
                + " WHERE available_at <= CURRENT_TIMESTAMP OR reason = 'running') r WHERE channel IN (" + channels
                + ")";
        return shop.tables.count(rows) + shop.tables.count(rows) > 0;
    }

    /** Ages the stored events and all that dead nodes have written, and lets the others renew their rows and their gauges. */
    void skipHour() {
        String dead = in(started.stream().filter(node -> !running.containsKey(node)));
        age("node", "seen_at", "id" + dead);
        age("report", "seen_at", "node" + dead);
        String gone = consumerNames().collect(joining("', '", "consumer NOT IN ('", "')"));
        age("consumer", "seen_at", gone);
        age("consumer", "types_seen_at", gone);
        age("subscription", "seen_at", "TRUE");
        age("served", "valid_until", "TRUE");
        skip(Duration.ofHours(1));
        skip(Duration.ofMinutes(1));
        age("event", "occurred_at", "TRUE");
        age("waiting", "occurred_at", "TRUE");
        age("waiting", "available_at", "TRUE");
        settle();
        // A copy that was tried while a catch-up was still running waits for two seconds of the database's clock.
        age("waiting", "available_at", "error_kind = 'retry-after'");
        settle();
        skip(Duration.ofMinutes(2));
    }

    private void age(String table, String column, String condition) {
        shop.tables.execute("UPDATE outbox_%s SET %s = %s - INTERVAL '1' HOUR WHERE %s"
                .formatted(table, column, column, condition));
    }

    void skip(Duration time) {
        awaitIdle();
        skippedNanos.addAndGet(time.toNanos());
        nodes().forEach(ReleaseNode::report);
        nodes().forEach(ReleaseNode::tick);
        awaitIdle();
    }

    private void awaitIdle() {
        await(List.of(), () -> nodes().stream().allMatch(ReleaseNode::isIdle));
    }

    /** The clock runs fast while the polling nodes are idle, since they leave a row to others for some seconds. */
    private void await(List<ReleaseNode> polling, BooleanSupplier condition) {
        long deadline = System.nanoTime() + Drain.DEADLINE.toNanos();
        while (!condition.getAsBoolean()) {
            if (deadline - System.nanoTime() < 0) {
                throw new IllegalStateException("The nodes do not come to rest. Rows: " + shop.tables.unpublished());
            }
            if (!polling.isEmpty() && polling.stream().allMatch(ReleaseNode::isIdle)) {
                skippedNanos.addAndGet(Duration.ofSeconds(1).toNanos() / POLLS_PER_SECOND);
                polling.forEach(ReleaseNode::tick);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    @Override
    public void close() {
        nodes().forEach(node -> node.stop(Duration.ZERO));
        running.clear();
        await(List.of(), () -> started.stream().noneMatch(ReleaseNode::hasThreads));
    }
}
