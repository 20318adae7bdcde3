package org.eeoutbox.relay.consumer;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.eeoutbox.internal.consumer.AbortPolicy;
import org.eeoutbox.relay.EventNames;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.ConsumerSettings.UnknownTypes;

/** Settings of the channel {@code orders}, without a configuration and without batches. */
public final class TestSettings {

    private TestSettings() {}

    public static ConsumerSettings of(
            OnFailure onFailure,
            OptionalInt concurrency,
            Duration slowAfter,
            int spareThreads,
            Optional<Duration> timeout) {
        return new ConsumerSettings(
                "orders",
                UnknownTypes.AUTO,
                onFailure,
                concurrency,
                slowAfter,
                spareThreads,
                timeout,
                "outbox.consumer.orders.timeout",
                1,
                new AbortPolicy("outbox.consumer.orders.aborted-transaction", false),
                ForeignFormat.none("orders"),
                EventNames.DEFAULT);
    }
}
