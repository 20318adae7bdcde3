package org.eeoutbox.internal.trace;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.context.Context;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.spi.ApplicationLoader;
import org.eeoutbox.spi.Tracing;

/** Finds the application's OpenTelemetry. Its callers catch the {@link LinkageError} of an application that lacks that API. */
public final class Telemetry {

    private static final String AGENT = "io.opentelemetry.javaagent.";

    private Telemetry() {}

    /**
     * Returns the Java agent's instance, or else the server's bean if the configuration turns that on. The agent comes first, because
     * it lets no span of another SDK become the current one. If there is either, {@link ParentSpan} takes effect from now on.
     *
     * @param beans the application's beans
     * @return empty if the application is not traced
     */
    public static Optional<OpenTelemetry> find(Instance<Object> beans) {
        Optional<OpenTelemetry> found =
                isTurnedOff() ? Optional.empty() : ofAgent().or(() -> ofServer(beans));
        if (found.isPresent()) {
            ParentSpan.enable();
        }
        return found;
    }

    private static Optional<OpenTelemetry> ofServer(Instance<Object> beans) {
        if (!Tracing.isOn(Telemetry.class)) {
            return Optional.empty();
        }
        Instance<OpenTelemetry> bean = beans.select(OpenTelemetry.class, Default.Literal.INSTANCE);
        return bean.isResolvable() ? Optional.of(bean.get()) : Optional.empty();
    }

    private static boolean isTurnedOff() {
        return ConfigProvider.getConfig(ApplicationLoader.of(Telemetry.class))
                .getOptionalValue(Tracing.KEY, Boolean.class)
                .orElse(false);
    }

    /**
     * Without an agent that has instrumented the API, asking for the global instance would fix it as a no-op, and an application that
     * registers its own later would fail. Even {@link Context} is left alone then, since its first use fixes its storage.
     */
    private static Optional<OpenTelemetry> ofAgent() {
        try {
            Class.forName(AGENT + "bootstrap.AgentInitializer", /* initialize= */ false, /* loader= */ null);
        } catch (ClassNotFoundException noAgent) {
            return Optional.empty();
        }
        boolean instrumented = Context.root().getClass().getName().startsWith(AGENT);
        return instrumented ? Optional.of(GlobalOpenTelemetry.get()) : Optional.empty();
    }
}
