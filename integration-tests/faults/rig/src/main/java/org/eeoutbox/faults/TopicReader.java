package org.eeoutbox.faults;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.eeoutbox.lab.brokers.MessageReader;
import org.eeoutbox.lab.brokers.Received;

/** Reads the topics from their beginning, on a thread of its own, also over outages of the broker. Thread-safe. */
final class TopicReader implements AutoCloseable {

    private final MessageReader reader;
    private final Thread thread = new Thread(this::read, "topic-reader");
    private final List<Delivery> deliveries = new ArrayList<>();
    private volatile boolean closed;
    private volatile long caughtUpAt;

    TopicReader(MessageReader reader) {
        this.reader = reader;
        caughtUpAt = System.nanoTime();
        thread.setDaemon(true);
        thread.start();
    }

    /** What has arrived of a run so far, that of each stream in the order of the topic. */
    synchronized List<Delivery> of(String run) {
        return deliveries.stream()
                .filter(delivery -> delivery.stream().aggregate().startsWith(run))
                .toList();
    }

    synchronized int count() {
        return deliveries.size();
    }

    synchronized void forget(String run) {
        deliveries.removeIf(delivery -> delivery.stream().aggregate().startsWith(run));
    }

    /** Whether everything has been read that was in the topics at some time after the given one. */
    boolean hasCaughtUpSince(long nanoTime) {
        return caughtUpAt - nanoTime > 0;
    }

    private void read() {
        try (reader) {
            while (!closed) {
                long now = System.nanoTime();
                if (reader.poll(message -> add(delivery(message)))) {
                    caughtUpAt = now;
                }
            }
        }
    }

    private synchronized void add(Delivery delivery) {
        deliveries.add(delivery);
    }

    private static Delivery delivery(Received message) {
        String sequence = message.sequence();
        return new Delivery(
                new Stream(message.topic(), message.key()),
                Payloads.key(message.payload()),
                message.id(),
                sequence == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(sequence)),
                Payloads.digest(message.payload().getBytes(StandardCharsets.UTF_8)),
                message.position());
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join(10_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
