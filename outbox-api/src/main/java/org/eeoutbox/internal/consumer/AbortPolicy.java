package org.eeoutbox.internal.consumer;

import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.config.SettingValue;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a consumer's call fails if it returns normally although the database has aborted its transaction.
 *
 * @param key the setting, for messages
 * @param accepts whether the call succeeds, without its writes
 */
@NullMarked
public record AbortPolicy(String key, boolean accepts) {

    private enum Choice {
        FAIL,
        ACCEPT
    }

    /**
     * Reads an {@code aborted-transaction} setting.
     *
     * @param config the application's configuration
     * @param key the full key
     * @return {@code fail} unless the key is set
     */
    public static AbortPolicy read(ConfigReader config, String key) {
        return new AbortPolicy(
                key,
                new SettingValue(config, Setting.CONSUMER_ABORTED_TRANSACTION, key)
                                .choice(Choice.class, "'fail' or 'accept'")
                        == Choice.ACCEPT);
    }
}
