package org.eeoutbox.jpa.inbox;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.AbortPolicy;
import org.eeoutbox.internal.consumer.CurrentDelivery;

/** What is configured for each consumer. Safe for use by several threads. */
final class InboxSettings {

    private final Config config;
    private final Map<String, OrderPolicy> orders = new ConcurrentHashMap<>();
    private final Map<String, Optional<AbortPolicy>> aborts = new ConcurrentHashMap<>();

    InboxSettings(Config config) {
        this.config = config;
    }

    /**
     * What happens to events that come out of order; read once.
     *
     * @throws OutboxConfigurationException if the value is none of those allowed
     */
    OrderPolicy order(String consumer) {
        return orders.computeIfAbsent(consumer, name -> OrderPolicy.of(config, name));
    }

    /**
     * What happens if the database has aborted a single call's transaction. The consumer's own setting overrides that of
     * the channel which is calling on this thread.
     *
     * @throws OutboxConfigurationException if the value is none of those allowed
     */
    AbortPolicy onAbort(String consumer) {
        return aborts.computeIfAbsent(consumer, name -> {
                    ConfigReader reader = new ConfigReader(config);
                    String key = abortKey(name);
                    return reader.text(key).map(set -> AbortPolicy.read(reader, key));
                })
                .or(CurrentDelivery::abortPolicy)
                .orElseGet(() -> new AbortPolicy(abortKey(consumer), false));
    }

    static String abortKey(String consumer) {
        return Setting.INBOX_ABORTED_TRANSACTION.key(consumer);
    }
}
