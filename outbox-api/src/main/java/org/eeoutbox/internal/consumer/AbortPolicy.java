package org.eeoutbox.internal.consumer;

import org.eeoutbox.internal.config.ConfigReader;
import org.jspecify.annotations.NullMarked;

/**
 * What becomes of a call that returns although the database has aborted its transaction.
 *
 * @param key the setting, for messages
 * @param accepts whether the call succeeds, without its writes
 */
@NullMarked
public record AbortPolicy(String key, boolean accepts) {

    /** The last part of the setting's key, for a channel and for a consumer of the inbox. */
    public static final String ATTRIBUTE = "aborted-transaction";

    private enum Choice {
        FAIL,
        ACCEPT
    }

    /**
     * Reads the setting.
     *
     * @param config the application's
     * @param key the full key
     * @return {@code fail} unless the key is set
     */
    public static AbortPolicy read(ConfigReader config, String key) {
        return new AbortPolicy(key, config.choice(key, Choice.FAIL, "'fail' or 'accept'") == Choice.ACCEPT);
    }
}
