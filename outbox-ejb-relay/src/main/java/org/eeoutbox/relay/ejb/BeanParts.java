package org.eeoutbox.relay.ejb;

import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.RelayMode;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.relay.ExternalReader;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.delivery.OwnTenants;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.metrics.Meter;
import org.eeoutbox.relay.metrics.Meters;
import org.eeoutbox.relay.node.Host;
import org.eeoutbox.relay.node.NodeParts;
import org.eeoutbox.relay.tracing.Spans;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.Rejections;
import org.jspecify.annotations.NullMarked;

/** Finds a node's parts among the application's beans, in any CDI container. Thread-safe. */
@NullMarked
public final class BeanParts implements NodeParts {

    private final ChannelDeployment plan;
    private final Instance<Object> beans;

    /** The lookup must have the qualifier {@code @Any}. */
    public BeanParts(ChannelDeployment plan, Instance<Object> beans) {
        this.plan = plan;
        this.beans = beans;
    }

    @Override
    public ChannelDeployment plan() {
        return plan;
    }

    @Override
    public OutboxStore store() {
        Instance<OutboxStore> store = defaultBeans(OutboxStore.class);
        if (store.isUnsatisfied()) {
            throw new OutboxConfigurationException("The relay has no outbox tables to read: add outbox-jpa to the"
                    + " application, or set '" + RelayMode.KEY + "' to 'off'.");
        }
        if (store.isAmbiguous()) {
            throw new OutboxConfigurationException(
                    "The relay finds more than one bean of type " + OutboxStore.class.getName() + ": keep only one.");
        }
        return store.get();
    }

    @Override
    public Optional<Backlog> backlog() {
        Instance<Backlog> backlog = beans.select(Backlog.class);
        return backlog.isResolvable() ? Optional.of(backlog.get()) : Optional.empty();
    }

    @Override
    public Optional<Stores> tenantStores() {
        return beans.select(Stores.class).stream()
                .filter(stores -> stores.tenants().isPresent())
                .findFirst();
    }

    @Override
    public Optional<Stores> stores() {
        return beans.select(Stores.class).stream().findFirst();
    }

    @Override
    public Iterable<Housekeeping> retention() {
        return defaultBeans(Housekeeping.class);
    }

    @Override
    public Iterable<ExternalReader> externalReaders() {
        return defaultBeans(ExternalReader.class);
    }

    private <T> Instance<T> defaultBeans(Class<T> type) {
        return beans.select(type, Default.Literal.INSTANCE);
    }

    @Override
    public Destinations brokers() {
        return plan.destinations(beans);
    }

    @Override
    public Destinations ownTenantsOnly(Destinations all, Store store, Host host) {
        return OwnTenants.only(all, store, beans, plan.settings().orElseThrow().names(), host::nanoTime);
    }

    @Override
    public FailureClassifier classifier() {
        return plan.classifier(beans);
    }

    @Override
    public Optional<DeliveryEngine> delivery(Host host) {
        Optional<DeliveryEngine> delivery =
                plan.consumers().engine(beans, host, host::consumerNanoTime, host.nodeListLease());
        delivery.ifPresent(engine -> Spans.ofCalls(beans).ifPresent(engine::observe));
        delivery.ifPresent(engine -> beans.select(CallObserver.class).forEach(engine::observe));
        return delivery;
    }

    @Override
    public void subscribe(DeliveryEngine engine) {
        plan.consumers().subscribe(engine, beans);
    }

    /** The WARs of an EAR may see each other's connectors. */
    @Override
    public List<IncomingChannels> connectors() {
        return beans.select(IncomingChannels.class)
                .handlesStream()
                .filter(each -> !ApplicationLoader.isOfAnother(
                        BeanParts.class, each.getBean().getBeanClass().getClassLoader()))
                .map(Instance.Handle::get)
                .toList();
    }

    @Override
    public Iterable<InboxCounts> inboxes() {
        return beans.select(InboxCounts.class);
    }

    @Override
    public Iterable<Rejections> rejections() {
        return beans.select(Rejections.class);
    }

    @Override
    public Optional<Meter> meter() {
        return Meters.find(beans);
    }

    @Override
    public Optional<RelayListener> sendSpans() {
        return Spans.ofSends(beans, plan::bound);
    }
}
