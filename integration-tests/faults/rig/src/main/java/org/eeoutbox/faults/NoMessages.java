package org.eeoutbox.faults;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.eeoutbox.lab.brokers.MessageReader;
import org.eeoutbox.lab.brokers.Received;
import org.jspecify.annotations.NullMarked;

/** The reader of a run without a broker: it has always caught up. */
@NullMarked
final class NoMessages implements MessageReader {

    private static final Duration POLL = Duration.ofMillis(100);

    @Override
    public boolean poll(Consumer<Received> sink) {
        LockSupport.parkNanos(POLL.toNanos());
        return true;
    }

    @Override
    public void close() {}
}
