package org.eeoutbox.jpa.inbox;

import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.ConfigReader;

/** What happens to an event that comes out of its aggregate's order. */
enum OrderPolicy {
    /** It is processed and logged. */
    WARN,
    /** It is rejected. */
    REJECT,
    /** Nobody looks. */
    IGNORE;

    /**
     * Reads the policy of one consumer.
     *
     * @throws OutboxConfigurationException if the value is none of these
     */
    static OrderPolicy of(Config config, String consumer) {
        String key = "outbox.inbox." + consumer + ".order";
        return new ConfigReader(config).choice(key, WARN, "'warn', 'reject' or 'ignore'");
    }
}
