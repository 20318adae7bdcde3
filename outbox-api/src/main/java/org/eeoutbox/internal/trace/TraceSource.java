package org.eeoutbox.internal.trace;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.spi.Tracing;

/** Which instance of OpenTelemetry traces the application. */
public enum TraceSource {
    /** The application is not traced. */
    NONE,

    /** The global instance, which OpenTelemetry's Java agent supplies. */
    AGENT,

    /** The server's bean, if it has one. */
    SERVER;

    private static final String AGENTS_PACKAGE = "io.opentelemetry.javaagent.";

    /**
     * Decides by the configuration and the JVM. The agent comes before the server, because it lets no span of another SDK become the
     * current one.
     *
     * @param ours a class of the module that asks
     * @return the source
     */
    public static TraceSource of(Class<?> ours) {
        boolean turnedOff = ConfigProvider.getConfig(ApplicationLoader.of(ours))
                .getOptionalValue(Tracing.KEY, Boolean.class)
                .orElse(false);
        if (!turnedOff && isInstrumented(ours)) {
            return AGENT;
        }
        return Tracing.isOn(ours) ? SERVER : NONE;
    }

    /**
     * Whether an agent has taken over the API that a class sees. Otherwise, asking for the global instance would fix it as a no-op,
     * and an application that registers its own later would fail. Without an agent even the API's {@code Context} is left alone,
     * since its first use fixes its storage.
     */
    private static boolean isInstrumented(Class<?> ours) {
        try {
            Class.forName(AGENTS_PACKAGE + "bootstrap.AgentInitializer", /* initialize= */ false, /* loader= */ null);
            Object root = Class.forName(
                            "io.opentelemetry.context.Context", /* initialize= */ true, ours.getClassLoader())
                    .getMethod("root")
                    .invoke(null);
            return root != null && root.getClass().getName().startsWith(AGENTS_PACKAGE);
        } catch (ReflectiveOperationException | LinkageError absent) {
            return false;
        }
    }
}
