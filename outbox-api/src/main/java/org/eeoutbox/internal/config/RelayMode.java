package org.eeoutbox.internal.config;

import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;

/** Who publishes the events that this application stores. */
public enum RelayMode {
    /** The relay in this server, beside those of other nodes. */
    POLLING,
    /** Other nodes. */
    OFF,
    /** A reader of the database's transaction log that is not the outbox's, such as Debezium. */
    EXTERNAL;

    /** The configuration key. */
    public static final String KEY = "outbox.relay";

    /**
     * What the application is configured for.
     *
     * @param config where to look
     * @return {@link #POLLING} unless the configuration says otherwise
     * @throws OutboxConfigurationException for a word that is not known
     */
    public static RelayMode of(Config config) {
        return new ConfigReader(config).get(Setting.RELAY).choice(RelayMode.class, "'polling', 'off' or 'external'");
    }
}
