package org.eeoutbox.jpa.inbox;

import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;

/** What happens to an event that comes out of its aggregate's order. */
enum OrderPolicy {
    /** It is processed and logged. */
    WARN,
    /** It is rejected. */
    REJECT,
    /** It is rejected if it is late. Gaps are expected, as on a compacted topic. */
    REJECT_LATE,
    /** Nobody looks. */
    IGNORE;

    /**
     * Reads the policy of one consumer.
     *
     * @throws OutboxConfigurationException if the value is none of these
     */
    static OrderPolicy of(Config config, String consumer) {
        SettingValue order = new ConfigReader(config).get(Setting.INBOX_ORDER, consumer);
        return order.is("reject-late")
                ? REJECT_LATE
                : order.choice(OrderPolicy.class, "'warn', 'reject', 'reject-late' or 'ignore'");
    }

    boolean rejects(Arrival arrival) {
        return this == REJECT ? arrival.isOutOfOrder() : this == REJECT_LATE && arrival == Arrival.INVERSION;
    }

    /** Whether an arrival is normal under this policy, so that it is counted but not logged. */
    boolean expects(Arrival arrival) {
        return this == REJECT_LATE && arrival == Arrival.GAP;
    }
}
