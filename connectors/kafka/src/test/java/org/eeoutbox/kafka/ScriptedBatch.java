package org.eeoutbox.kafka;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.internal.connector.SendBatch;

/** Numbered records of one key. Hooks suspend the connector's threads at chosen records. */
final class ScriptedBatch implements SendBatch {

    static final String KEY = "Zürich";
    static final int BYTES = 1_000;

    private final List<ProducerRecord<String, byte[]>> records = new ArrayList<>();
    private final Map<Integer, String> outcomes = new ConcurrentHashMap<>();
    private final Map<Integer, Runnable> hooks = new HashMap<>();
    private final String topic;

    /** Records 1 to {@code count}. */
    ScriptedBatch(String topic, int count) {
        this.topic = topic;
        for (int number = 1; number <= count; number++) {
            records.add(record(number, KEY, BYTES, null));
        }
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2));
    }

    private ProducerRecord<String, byte[]> record(int number, String key, int bytes, Long timestamp) {
        byte[] payload = new byte[bytes];
        payload[0] = (byte) number;
        return new ProducerRecord<>(topic, null, timestamp, key, payload);
    }

    ScriptedBatch withSize(int number, int bytes) {
        records.set(number - 1, record(number, KEY, bytes, null));
        return this;
    }

    ScriptedBatch withOtherKey(int number) {
        records.set(number - 1, record(number, "other", BYTES, null));
        return this;
    }

    ScriptedBatch withInvalidTimestamp(int number) {
        records.set(number - 1, record(number, KEY, BYTES, System.currentTimeMillis() + TimeUnit.DAYS.toMillis(1)));
        return this;
    }

    /** The hook runs on the thread that reports the record's outcome; for an ack, the client's network thread. */
    ScriptedBatch after(int number, Runnable hook) {
        hooks.put(number, hook);
        return this;
    }

    /** Waits for all outcomes: "ack", or an exception's name without its suffix. */
    List<String> sendWith(KafkaPublisher publisher) {
        publisher.publish(this);
        eventually().until(() -> outcomes.size() == records.size());
        return IntStream.range(0, records.size()).mapToObj(outcomes::get).toList();
    }

    @Override
    public List<?> messages() {
        return records;
    }

    @Override
    public void ack(int index) {
        report(index, "ack");
    }

    @Override
    public void nack(int index, Throwable cause) {
        report(index, cause.getClass().getSimpleName().replace("Exception", ""));
    }

    private void report(int index, String outcome) {
        try {
            hooks.getOrDefault(index + 1, () -> {}).run();
            outcomes.put(index, outcome);
        } catch (RuntimeException | AssertionError e) {
            outcomes.put(index, "The hook failed: " + e);
        }
    }
}
