package org.eeoutbox.simulation;

import jakarta.enterprise.inject.Instance;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.engine.WorkerThreads;

/** The delivery engine and the relay of one node, wired as on a server and not yet started. */
record Engines(DeliveryEngine delivery, Relay relay) {

    /** The relay's clock runs so much faster, so that a call of a tenth of a second outlasts its claim. */
    private static final int SPEED = 10;

    /** Nodes share an application's beans, but each has its own store, which caches what it has read. */
    static Engines of(
            Instance<Object> beans, DataSource source, WorkerThreads threads, UnaryOperator<Destinations> recording) {
        return of(beans, source, threads, recording, SPEED);
    }

    static Engines of(
            Instance<Object> beans,
            DataSource source,
            WorkerThreads threads,
            UnaryOperator<Destinations> recording,
            int speed) {
        ChannelExtension channels = beans.select(ChannelExtension.class).get();
        DeliveryEngine delivery = channels.consumers().engine(beans, threads).orElseThrow();
        long origin = System.nanoTime();
        Relay relay = new Relay(
                new JdbcOutboxStore(source, beans.select(Schema.class).get(), Settings.SHARDS, true),
                recording.apply(delivery.destinations(channels.destinations(beans))),
                channels.channels(),
                channels.settings().orElseThrow().relay(),
                new RelayRuntime(
                        threads,
                        () -> (System.nanoTime() - origin) * speed,
                        Math::random,
                        channels.classifier(beans),
                        List.of()));
        return new Engines(delivery, relay);
    }
}
