package org.eeoutbox.tests.delivery;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;

/** Two consumers of a local and of a broker's channel, which write their effect and then throw what a test has planned. */
public final class Retried {

    private static final Map<String, Queue<Exception>> FAILURES = new ConcurrentHashMap<>();
    private static final Map<String, Semaphore> GATES = new ConcurrentHashMap<>();
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    static volatile Instant lastFailure = Instant.MIN;

    @ConsumedEvent(type = "paid")
    public record Paid(String name) {}

    @Outboxed(aggregate = "order", type = "placed", channel = "orders")
    public record Placed(@AggregateId String id, String name) {}

    @ApplicationScoped
    public static class Billing {
        @Incoming("payments")
        @Idempotent("billing")
        public void paid(Paid event) throws Exception {
            call("billed " + event.name());
        }

        @Incoming("orders")
        @Idempotent("billing")
        public void placed(Placed event) throws Exception {
            call("billed " + event.name());
        }
    }

    /** Has no inbox, so only its container transaction undoes a failed call. */
    @ApplicationScoped
    @Transactional
    public static class Mailer {
        @Incoming("payments")
        public void paid(Paid event) throws Exception {
            call("mailed " + event.name());
        }

        @Incoming("orders")
        public void placed(Placed event) throws Exception {
            call("mailed " + event.name());
        }
    }

    private Retried() {}

    static void reset() {
        Effects.create();
        FAILURES.clear();
        GATES.clear();
        CALLS.clear();
    }

    /** The next call that would leave this effect waits for a permit. */
    static Semaphore block(String effect) {
        Semaphore gate = new Semaphore(0);
        GATES.put(effect, gate);
        return gate;
    }

    /** The next calls that would leave this effect throw instead. */
    static void fail(String effect, int times, Exception failure) {
        FAILURES.computeIfAbsent(effect, key -> new ConcurrentLinkedQueue<>())
                .addAll(Collections.nCopies(times, failure));
    }

    static int calls(String effect) {
        return Collections.frequency(CALLS, effect);
    }

    static List<String> effects(String prefix) {
        return Effects.all().stream()
                .filter(effect -> effect.startsWith(prefix))
                .toList();
    }

    /** Each row's channel, attempts and error kind. */
    static List<String> rows(String table) {
        return Effects.strings("SELECT CONCAT(channel, ' ', attempts, ' ', error_kind) FROM " + table
                + " WHERE error_kind <> 'running' ORDER BY channel");
    }

    private static void call(String effect) throws Exception {
        CALLS.add(effect);
        Semaphore gate = GATES.remove(effect);
        if (gate != null) {
            gate.acquire();
        }
        Effects.add(effect);
        Exception failure =
                FAILURES.getOrDefault(effect, new ConcurrentLinkedQueue<>()).poll();
        if (failure != null) {
            lastFailure = Instant.now();
            throw failure;
        }
    }
}
