package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.Instance;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.consumer.ConsumerRoutes;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.delivery.StreamHolder;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Connects a valid deployment's consumers to their sources. Thread-safe. */
@NullMarked
public final class ConsumerWiring {

    private final ConsumerRoutes routes;
    private final Config config;
    private final DirectChannels direct;
    private @Nullable Dispatcher dispatcher;

    ConsumerWiring(ConsumerRoutes routes, Config config, DirectChannels direct) {
        this.routes = routes;
        this.config = config;
        this.direct = direct;
    }

    /** The dispatcher for all typed consumers. */
    public synchronized Dispatcher dispatcher(Instance<Object> beans) {
        if (dispatcher == null) {
            dispatcher = routes.dispatcher(beans);
        }
        return dispatcher;
    }

    /** A new engine that has no subscription and is not started; empty if there is no typed consumer. */
    public Optional<DeliveryEngine> engine(Instance<Object> beans, WorkerThreads threads) {
        if (routes.isEmpty()) {
            return Optional.empty();
        }
        ConfigReader reader = new ConfigReader(config);
        var defaults = new DeliveryEngine.Defaults(
                RelaySettings.source(reader), RelaySettings.workers(reader), RelaySettings.retry(reader));
        Instance<Parking> bean = beans.select(Parking.class);
        Parking parking = routes.parks() ? bean.get() : null;
        return Optional.of(
                new DeliveryEngine(dispatcher(beans), parking == null ? bean::get : () -> parking, defaults, threads));
    }

    /** Subscribes an engine to the incoming channels of its consumers. */
    public void subscribe(DeliveryEngine engine, Instance<Object> beans) {
        for (String channel : routes.subscriptions().keySet()) {
            engine.subscribe(
                    channel,
                    direct.stream(channel)
                            .orElseGet(() ->
                                    beans
                                            .select(StreamHolder.class, new OutboxChannel.Literal(channel))
                                            .get()
                                            .stream()));
        }
    }
}
