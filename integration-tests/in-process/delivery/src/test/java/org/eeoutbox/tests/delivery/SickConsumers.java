package org.eeoutbox.tests.delivery;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;

/**
 * An application whose channels each have two consumers. Billing is called first, and calls a service that the test controls.
 * Shipping is always healthy. Events are named after their aggregate and sequence, as in "a1".
 */
public final class SickConsumers {

    static final String CHANNELS = "outbox.channels=orders,returns,refunds";

    /** What billing calls. */
    @FunctionalInterface
    interface Service {
        void call(String event, EventMetadata metadata) throws Exception;
    }

    static volatile Service service;

    /** Runs in the calls of shipping on the channel "orders". */
    static volatile Consumer<String> onShipping;

    /** The events with which billing was called. */
    static final List<String> CALLS = new CopyOnWriteArrayList<>();

    /** Billing's calls that have not returned. */
    static final AtomicInteger RUNNING = new AtomicInteger();

    private static final List<String> LOG = new CopyOnWriteArrayList<>();
    private static final Logger LOGGER = Logger.getLogger("org.eeoutbox");
    private static final Handler HANDLER = new Handler() {
        @Override
        public void publish(LogRecord line) {
            LOG.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private SickConsumers() {}

    @ConsumedEvent(type = "paid")
    public record Paid(String name) {}

    @ApplicationScoped
    @Idempotent("billing")
    public static class Billing {
        @Incoming("orders")
        public void ordered(Paid event, EventMetadata metadata) throws Exception {
            bill(event, metadata);
        }

        @Incoming("returns")
        public void returned(Paid event, EventMetadata metadata) throws Exception {
            bill(event, metadata);
        }

        @Incoming("refunds")
        public void refunded(Paid event, EventMetadata metadata) throws Exception {
            bill(event, metadata);
        }

        @Incoming("payments")
        public void paid(Paid event, EventMetadata metadata) throws Exception {
            bill(event, metadata);
        }

        private static void bill(Paid event, EventMetadata metadata) throws Exception {
            Effects.add("billed " + event.name());
            CALLS.add(event.name());
            RUNNING.incrementAndGet();
            try {
                service.call(event.name(), metadata);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException(e);
            } finally {
                RUNNING.decrementAndGet();
            }
        }
    }

    @ApplicationScoped
    @Idempotent("shipping")
    public static class Shipping {
        @Incoming("orders")
        public void ordered(Paid event) {
            onShipping.accept(event.name());
            Effects.add("shipped " + event.name());
        }

        @Incoming("returns")
        public void returned(Paid event) {
            Effects.add("shipped " + event.name());
        }

        @Incoming("refunds")
        public void refunded(Paid event) {
            Effects.add("shipped " + event.name());
        }

        @Incoming("payments")
        public void paid(Paid event) {
            Effects.add("shipped " + event.name());
        }
    }

    static void begin() {
        Effects.create();
        service = (event, metadata) -> {};
        onShipping = event -> {};
        CALLS.clear();
        LOG.clear();
        LOGGER.addHandler(HANDLER);
    }

    static void end() {
        LOGGER.removeHandler(HANDLER);
    }

    static List<String> log(String id) {
        return LOG.stream().filter(line -> line.startsWith(id)).toList();
    }

    /** So many aggregates, such as "a0-" and "a1-". */
    static List<String> aggregates(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i + "-").toList();
    }

    /** The names of their events with one sequence number. */
    static List<String> events(List<String> aggregates, int sequence) {
        return aggregates.stream().map(aggregate -> aggregate + sequence).toList();
    }

    /** Call it in a transaction. */
    static void append(Outbox outbox, String channel, List<String> aggregates, int sequence) {
        for (String aggregate : aggregates) {
            outbox.append(OutboxMessage.about("order", aggregate)
                    .channel(channel)
                    .type("paid")
                    .json("{\"name\":\"" + aggregate + sequence + "\"}")
                    .build());
        }
    }

    static List<String> billed() {
        return effects("billed ");
    }

    static List<String> shipped() {
        return effects("shipped ");
    }

    private static List<String> effects(String verb) {
        return Effects.all().stream()
                .filter(effect -> effect.startsWith(verb))
                .map(effect -> effect.substring(verb.length()))
                .toList();
    }
}
