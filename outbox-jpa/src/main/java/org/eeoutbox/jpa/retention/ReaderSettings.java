package org.eeoutbox.jpa.retention;

import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.config.Setting;

/**
 * By what an external reader reads the log.
 *
 * @param slot its replication slot
 * @param publication the publication that it names
 */
public record ReaderSettings(String slot, String publication) {

    private static final String SLOT_KEY = Setting.EXTERNAL_SLOT.key();

    /** What PostgreSQL allows. */
    private static final Pattern SLOT = Pattern.compile("[a-z0-9_]{1,63}");

    /**
     * Reads the keys.
     *
     * @param config where
     * @return empty unless an external reader publishes
     * @throws OutboxConfigurationException if the slot is not named
     */
    public static Optional<ReaderSettings> read(Config config) {
        if (RelayMode.of(config) != RelayMode.EXTERNAL) {
            return Optional.empty();
        }
        ConfigReader reader = new ConfigReader(config);
        String slot = reader.text(SLOT_KEY).orElse("");
        if (!SLOT.matcher(slot).matches()) {
            throw new OutboxConfigurationException(
                    "'" + SLOT_KEY + "' is '" + slot + "'; with 'outbox.relay=external' it"
                            + " must be the name of the replication slot that the reader uses (Debezium's 'slot.name'):"
                            + " 1 to 63 lower-case letters, digits or underscores. Cleanup of published events tracks that slot.");
        }
        return Optional.of(new ReaderSettings(
                slot, reader.get(Setting.EXTERNAL_PUBLICATION).text()));
    }
}
