package org.eeoutbox.internal.config;

import org.eclipse.microprofile.config.Config;

/** Refuses an application that asks for other defaults than the product's, and would otherwise get those without notice. */
public final class DefaultsKey {

    private static final String RULE =
            "5 or absent, since there is only one set of defaults. Follow the \"Upgrade steps\" in"
                    + " CHANGELOG.md, the last of which removes the key";

    private DefaultsKey() {}

    /**
     * Checks {@code outbox.defaults}.
     *
     * @param config the application's configuration
     * @throws org.eeoutbox.OutboxConfigurationException if the key is set to anything but 5
     */
    public static void check(Config config) {
        int only = Integer.parseInt(Setting.DEFAULTS.fallback());
        new ConfigReader(config)
                .read(
                        Setting.DEFAULTS.key(),
                        only,
                        RULE,
                        text -> ConfigReader.within(Integer.parseInt(text), only, only));
    }
}
