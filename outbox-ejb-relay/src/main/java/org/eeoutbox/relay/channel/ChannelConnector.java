package org.eeoutbox.relay.channel;

import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorLiteral;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.spi.broker.ConnectorControl;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Opens one channel's connections. An emitter is wired once and stays cancelled, so for further connections the connector
 * is asked for another subscriber, through SmallRye's public SPI. Not thread-safe: {@link ChannelSender} locks.
 */
@NullMarked
final class ChannelConnector {

    private static final String SPI = "io.smallrye.reactive.messaging.connector.OutboundConnector";

    private final ChannelSettings channel;
    private final Instance<Object> beans;
    private final @Nullable Sink direct;
    private final @Nullable ConnectorControl control;
    private final Map<String, String> overrides = new HashMap<>();
    private final LogLimiter limiter = new LogLimiter(System::nanoTime);

    /** The instance behind the newest connection; null while that is the wired one. */
    private @Nullable Object instance;

    /** A direct sink takes the place of the emitter. */
    ChannelConnector(ChannelSettings channel, Instance<Object> beans, @Nullable Sink direct) {
        this.channel = channel;
        this.beans = beans;
        this.direct = direct;
        this.control = channel.bound().control().orElse(null);
    }

    Sink first() {
        if (direct != null) {
            return direct;
        }
        boolean isolated = control != null && control.isolated();
        Optional<Sink> own = isolated ? attempt("isolate", this::connect) : Optional.empty();
        return own.orElseGet(() -> new Sink.Wired(
                beans.select(EmitterHolder.class, new OutboxChannel.Literal(channel.name()))
                        .get()
                        .emitter(),
                isolated ? () -> {} : () -> close(() -> handle().get())));
    }

    /** Reconnects the channel and returns the new sink. Empty if the connector is not SmallRye's, or fails. */
    Optional<Sink> next() {
        return attempt("reconnect", () -> direct != null || (control == null && find().isEmpty()) ? null : connect());
    }

    /** Whether the binding wants the current client replaced at once. */
    boolean inspect() {
        Optional<Map<String, String>> changes = attempt(
                "inspect",
                () -> control == null ? null : control.inspect(instance == null ? handle().get() : instance));
        changes.ifPresent(overrides::putAll);
        return !changes.orElse(Map.of()).isEmpty();
    }

    @SuppressWarnings("unchecked")
    private Sink connect() throws ReflectiveOperationException {
        Bean<Object> bean = handle().getBean();
        CreationalContext<Object> context =
                beans.select(BeanManager.class).get().createCreationalContext(bean);
        Object connector = control == null ? handle().get() : bean.create(context);
        Runnable destroy = control == null ? () -> {} : () -> bean.destroy(connector, context);
        Line line = new Line(() -> {
            close(() -> connector);
            destroy.run();
        });
        if (control != null) {
            overrides.put(
                    "health-enabled", "false"); // Nobody asks a private instance, and it may open an admin client.
        }
        try {
            line.subscribe((Flow.Subscriber<Message<Object>>)
                    Class.forName(SPI, false, bean.getBeanClass().getClassLoader())
                            .getMethod("getSubscriber", Config.class)
                            .invoke(connector, ChannelConfig.of(channel, overrides)));
        } catch (ReflectiveOperationException | RuntimeException e) {
            destroy.run();
            throw e;
        }
        instance = connector;
        return line;
    }

    private void close(Supplier<Object> connector) {
        attempt("close", () -> {
            if (control != null) {
                control.close(connector.get());
            }
            return null;
        });
    }

    private Instance.Handle<Object> handle() {
        return find().orElseThrow(() -> new IllegalStateException("The connector is not a bean of type " + SPI));
    }

    /** SmallRye also finds its connectors by what follows "smallrye-" in their names. */
    private Optional<Instance.Handle<Object>> find() {
        return Stream.of(channel.connector(), "smallrye-" + channel.connector())
                .<Instance.Handle<Object>>flatMap(
                        name -> beans.select(ConnectorLiteral.of(name)).handlesStream())
                .filter(each -> each.getBean().getTypes().stream().anyMatch(type -> SPI.equals(type.getTypeName())))
                .findFirst();
    }

    private <T> Optional<T> attempt(String action, Callable<@Nullable T> work) {
        try {
            return Optional.ofNullable(work.call());
        } catch (Exception | LinkageError e) {
            Optional.ofNullable(limiter.admit(action))
                    .ifPresent(more ->
                            RelayLog.CONNECTOR_FAILED.log(e, action, channel.name(), channel.connector(), more));
            return Optional.empty();
        }
    }
}
