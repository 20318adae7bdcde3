package org.eeoutbox.demo;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.UUID;
import org.eeoutbox.lab.brokers.MessageReader;
import org.eeoutbox.lab.brokers.Received;

/** Reads the events of one round's customers from the topic into the ledger, on a thread of its own. */
final class TopicReader implements AutoCloseable {

    private final ObjectMapper json = new ObjectMapper();
    private final MessageReader reader;
    private final String customers;
    private final Ledger ledger;
    private final Thread thread = new Thread(this::read, "topic-reader");
    private volatile long lastSeen = System.nanoTime();
    private volatile RuntimeException failure;
    private volatile boolean closed;

    TopicReader(MessageReader reader, String customers, Ledger ledger) {
        this.customers = customers;
        this.ledger = ledger;
        this.reader = reader;
    }

    void start() {
        thread.start();
    }

    /** When the last record came, by {@link System#nanoTime()}; throws what ended the reading, if it has ended. */
    long lastSeen() {
        if (failure != null) {
            throw failure;
        }
        return lastSeen;
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() {
        try (reader) {
            while (!closed) {
                reader.poll(event -> {
                    lastSeen = System.nanoTime();
                    if (event.key().startsWith(customers)) {
                        ledger.delivered(delivery(event, lastSeen));
                    }
                });
            }
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    private Delivery delivery(Received event, long now) {
        try {
            UUID order = UUID.fromString(
                    json.readTree(event.payload()).path("orderId").asText());
            long sequence = Long.parseLong(required(event, "ce_sequence", event.sequence()));
            return new Delivery(required(event, "ce_id", event.id()), event.key(), sequence, order, now);
        } catch (JacksonException | IllegalArgumentException e) {
            throw new IllegalStateException("Message " + event.position() + " is not an order event", e);
        }
    }

    private static String required(Received event, String header, String value) {
        if (value == null) {
            throw new IllegalStateException("Message " + event.position() + " has no header " + header);
        }
        return value;
    }
}
