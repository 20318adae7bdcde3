package org.eeoutbox.bench.suite.consumers;

import java.util.Map;
import org.eeoutbox.bench.contenders.Lab;
import org.jspecify.annotations.NullMarked;

/**
 * A consumer that {@link Target}s compare. Those of EE Outbox share one server, and have a channel each. The baseline is another
 * version of it in a second server.
 */
@NullMarked
enum Variant {
    // In the order of measurement, so that what is compared is close in time.
    MODULITH("Spring Modulith", ""),
    WITHOUT_INBOX("local, without the inbox", "without-inbox"),
    NAMASTACK("namastack-outbox", ""),
    LOCAL_DEFAULTS("local, on the defaults", "default-concurrency"),
    NAMASTACK_WITH_INBOX("namastack-outbox with an inbox", ""),
    LOCAL("EE Outbox, local", "outbox"),
    BASELINE("the baseline, local", "outbox"),
    RETRYING("local, `on-failure=retry`", "quarantining"),
    BATCHED("local, `batch-size=50`", "batched"),
    FAILING("local, 1% failing", "failing"),
    FAILING_BATCHED("local, 1% failing, `batch-size=50`", "failing-batched"),
    KAFKA_DEFAULTS("Kafka, on the defaults", "own-default"),
    KAFKA_LIKE_LOCAL("EE Outbox, from Kafka", "own-like-local"),
    KAFKA("Kafka, on 16 threads", "own"),
    KAFKA_BATCHED("Kafka, on 16 threads, `batch-size=50`", "own-batched");

    /** The size of Spring Boot's default executor, on which Modulith's listeners run. */
    static final int LOCAL_THREADS = 8;

    static final int KAFKA_THREADS = 16;

    private final String row;
    private final String channel;

    Variant(String row, String channel) {
        this.row = row;
        this.channel = channel;
    }

    /** Its name in the tables. */
    String row() {
        return row;
    }

    String channel() {
        return channel;
    }

    /** Whether it is another outbox, in a JVM of its own. */
    boolean isPeer() {
        return this == MODULITH || this == NAMASTACK || this == NAMASTACK_WITH_INBOX;
    }

    boolean isBaseline() {
        return this == BASELINE;
    }

    boolean readsKafka() {
        return this == KAFKA || this == KAFKA_BATCHED || this == KAFKA_DEFAULTS || this == KAFKA_LIKE_LOCAL;
    }

    boolean isLocalChannel() {
        return !isPeer() && !readsKafka();
    }

    private boolean isOnDefaults() {
        return this == LOCAL_DEFAULTS || this == KAFKA_DEFAULTS;
    }

    boolean hasFailures() {
        return this == FAILING || this == FAILING_BATCHED;
    }

    /** Creates its topic if it has one, and sets its part of the server's configuration. */
    void configure(Lab lab, Map<String, String> configuration) {
        String prefix = "outbox.consumer." + channel + ".";
        if (readsKafka()) {
            configuration.putAll(KafkaFeed.channel(lab, channel, channel, "outbox-kafka"));
        }
        if (!isOnDefaults()) {
            int threads = this == KAFKA || this == KAFKA_BATCHED ? KAFKA_THREADS : LOCAL_THREADS;
            configuration.put(prefix + "concurrency", Integer.toString(threads));
        }
        if (this == BATCHED || this == FAILING_BATCHED || this == KAFKA_BATCHED) {
            configuration.put(prefix + "batch-size", "50");
        }
        if (this == RETRYING || hasFailures()) {
            configuration.put(prefix + "on-failure", "retry");
        }
        if (hasFailures()) {
            // Otherwise the rate would measure the back-off, or the time until an operator acts.
            configuration.put(prefix + "attempts.max", "1");
            configuration.put("outbox.channel." + channel + ".on-quarantine", "skip");
        }
    }
}
