package org.eeoutbox.spi;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.internal.host.ApplicationLoader;

/**
 * Whether the application is traced. MicroProfile Telemetry is off unless the configuration turns it on, but a server may
 * have a bean of OpenTelemetry all the same, whose spans go nowhere.
 */
public final class Tracing {

    /** The key of MicroProfile Telemetry that turns it on. */
    public static final String KEY = "otel.sdk.disabled";

    private Tracing() {}

    /**
     * Reads the configuration.
     *
     * @param ours a class of the module that asks
     * @return {@code true} if {@link #KEY} is {@code false}
     */
    public static boolean isOn(Class<?> ours) {
        Config config = ConfigProvider.getConfig(ApplicationLoader.of(ours));
        return !config.getOptionalValue(KEY, Boolean.class).orElse(true);
    }
}
