package org.eeoutbox.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Finds the addresses that Kafka advertises to a consumer that has never reached a broker. An admin client cannot, since it sends even
 * its requests for metadata to those addresses. Confined to the polling thread.
 */
final class AdvertisedAddresses {

    private static final Duration TIMEOUT = Duration.ofMillis(500);

    private AdvertisedAddresses() {}

    /** Blocks for up to half a second. Empty if the bootstrap servers do not answer either, or know no leader. */
    static Set<String> find(Consumer<?, ?> consumer, ReceiverSettings settings) {
        try {
            if (settings.pattern().isPresent()) {
                return ConnectionAdvice.leaders(consumer.listTopics(TIMEOUT).values().stream()
                        .flatMap(List::stream)
                        .toList());
            }
            return ConnectionAdvice.leaders(
                    consumer.partitionsFor(settings.topics().get(0), TIMEOUT));
        } catch (RetriableException e) {
            return Set.of();
        }
    }
}
