package org.eeoutbox.lab.brokers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Polls one queue per topic. A message is acked after it was passed on, so an outage cannot hide it. */
abstract class QueueReader implements MessageReader {

    private static final Duration IDLE_PAUSE = Duration.ofMillis(20);
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(500);

    private final List<String> topics;

    QueueReader(List<String> topics) {
        this.topics = topics;
    }

    /** Connects if necessary, empties the topic's queue, and returns whether it had messages. */
    abstract boolean drain(String topic, Consumer<Received> sink) throws IOException;

    @Override
    public final boolean poll(Consumer<Received> sink) {
        try {
            boolean found = false;
            for (String topic : topics) {
                found |= drain(topic, sink);
            }
            if (!found) {
                LockSupport.parkNanos(IDLE_PAUSE.toNanos());
            }
            return !found;
        } catch (IOException unavailable) {
            close();
            LockSupport.parkNanos(RECONNECT_PAUSE.toNanos());
            return false;
        }
    }
}
