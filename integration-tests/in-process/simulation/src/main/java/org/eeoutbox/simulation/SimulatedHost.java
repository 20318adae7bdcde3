package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.spi.OutboxStore;

/** Runs a node without a server and without connectors. */
record SimulatedHost(
        Application application,
        DataSource source,
        ThreadFactory threads,
        UnaryOperator<Destinations> recording,
        LongSupplier relayClock,
        LongSupplier consumerClock,
        Duration nodeListLease)
        implements Host {

    /** A start waits for one lease if the nodes' consumers differ. */
    static final Duration SHORT_LEASE = Duration.ofMillis(200);

    org.eeoutbox.relay.node.Node start() {
        return application.call(() -> org.eeoutbox.relay.node.Node.start(
                new BeanParts(application.beans().select(ChannelExtension.class).get(), application.beans()), this));
    }

    @Override
    public Thread newThread(Runnable task) {
        return threads.newThread(task);
    }

    @Override
    public long nanoTime() {
        return relayClock.getAsLong();
    }

    /** Unlike the relay's clock it is not sped up, since calls hang in real time and the oracle measures requested waits in it. */
    @Override
    public long consumerNanoTime() {
        return consumerClock.getAsLong();
    }

    /** Nodes share an application's beans, but each has its own store, which caches what it has read. */
    @Override
    public OutboxStore store(Supplier<OutboxStore> bean) {
        return new JdbcOutboxStore(
                source, application.beans().select(Schema.class).get(), Settings.SHARDS, true);
    }

    @Override
    public Destinations destinations(Destinations planned) {
        return recording.apply(planned);
    }

    @Override
    public boolean hasIncomingConnectors() {
        return false;
    }
}
