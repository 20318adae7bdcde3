package org.eeoutbox.relay.node;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.relay.ExternalReader;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.Rejections;

/**
 * All that a node gets from its application. These are methods rather than values, because a node asks only for the parts that its
 * plan needs: one that only stores events must not connect to a broker. Thread-safe.
 */
public interface NodeParts {

    /** The channels and consumers. */
    ChannelDeployment plan();

    /**
     * The default store.
     *
     * @throws org.eeoutbox.OutboxConfigurationException unless the application has exactly one
     */
    OutboxStore store();

    /** Counts the default store's events; empty if that store cannot. */
    Optional<Backlog> backlog();

    /** Returns the tenants' stores; empty unless the application has tenants. */
    Optional<Stores> tenantStores();

    /** The default store and any others; empty without outbox-jpa. */
    Optional<Stores> stores();

    /** The default store's retention. */
    Iterable<Housekeeping> retention();

    /** What follows an external reader of the default store. */
    Iterable<ExternalReader> externalReaders();

    /** Opens the channels that have a connector. */
    Destinations brokers();

    /** Holds back the events of tenants that do not belong to a store. */
    Destinations ownTenantsOnly(Destinations all, Store store, Host host);

    /** Decides whose fault a failed send is. */
    FailureClassifier classifier();

    /** A new engine that is not started; empty if there is no typed consumer. */
    Optional<DeliveryEngine> delivery(Host host);

    /** Subscribes an engine to its consumers' incoming channels. */
    void subscribe(DeliveryEngine engine);

    /** The connectors that report on this application's incoming channels. */
    List<IncomingChannels> connectors();

    /** What the inboxes have counted. */
    Iterable<InboxCounts> inboxes();

    /** What reports the events that capture has rejected. */
    Iterable<Rejections> rejections();

    /** The server's metrics backend, if it has one. */
    Optional<Meter> meter();

    /** Creates a span for each send; empty without tracing. */
    Optional<RelayListener> sendSpans();
}
