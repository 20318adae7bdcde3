package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the events of all typed consumers of one deployment: one scheduler for each channel, fed by the relay or by a
 * connector. Set up on a thread of the application, then started once and stopped once. Thread-safe.
 */
public final class DeliveryEngine {

    /**
     * What the engine takes from the relay's settings.
     *
     * @param source the CloudEvents source of local events
     * @param localConcurrency the default concurrency of a local channel
     */
    public record Defaults(String source, int localConcurrency) {}

    /** The local and parked channels of a listed store. */
    private record Listed(Store store, Map<String, LocalDestination> destinations) {
        void close() {
            destinations.values().forEach(LocalDestination::close);
        }
    }

    private final Dispatcher dispatcher;
    private final Routes routes;
    private final WorkerThreads threads;
    private final Map<String, CallScheduler> schedulers = new HashMap<>();
    private final Map<String, Delivery> deliveries = new HashMap<>();

    /** Those of the default store. */
    private final Map<String, LocalDestination> destinations = new HashMap<>();

    /** How the rows of each local or parked channel are delivered from a store. */
    private final Map<String, BiFunction<LocalRow, Tables, Attempt>> attempts = new HashMap<>();

    private final Map<String, Listed> listed = new ConcurrentHashMap<>();
    private final List<ChannelSubscriber> subscribers = new CopyOnWriteArrayList<>();
    private final Calls calls;
    private volatile boolean stopping;

    /** The parking is asked for on channels with {@code on-failure=park}, and when a local call outlasts its claim. */
    public DeliveryEngine(Dispatcher dispatcher, Supplier<Parking> parking, Defaults defaults, WorkerThreads threads) {
        this.dispatcher = dispatcher;
        this.routes = new Routes(dispatcher, parking, false);
        this.threads = threads;
        this.calls = new Calls(dispatcher, () -> stopping);
        for (String channel : dispatcher.channels()) {
            ConsumerSettings settings = dispatcher.settings(channel);
            int concurrency =
                    settings.concurrency().orElse(dispatcher.isLocal(channel) ? defaults.localConcurrency() : 1);
            Delivery delivery = new Delivery(channel, dispatcher, calls, routes, settings.parks(), this::parked);
            CallScheduler scheduler =
                    new CallScheduler(settings, concurrency, threads, System::nanoTime, delivery.batches());
            schedulers.put(channel, scheduler);
            deliveries.put(channel, delivery);
            if (dispatcher.isLocal(channel)) {
                attempts.put(channel, (row, store) -> delivery.local(row, store, defaults.source()));
                destinations.put(
                        channel,
                        new LocalDestination(
                                channel,
                                scheduler,
                                parking,
                                attemptsIn(routes.defaultStore(), channel),
                                dispatcher::whyUnknown,
                                settings.parks() || settings.batchSize() > 1));
            }
            for (String consumer : settings.parks() ? dispatcher.consumers(channel) : List.<String>of()) {
                String parked = Parking.channel(channel, consumer);
                attempts.put(parked, (row, store) -> delivery.parked(row, store, consumer));
                destinations.put(
                        parked,
                        new LocalDestination(
                                parked,
                                scheduler,
                                parking,
                                attemptsIn(routes.defaultStore(), parked),
                                event -> delivery.whyUnknown(consumer, event)));
            }
        }
    }

    private Function<LocalRow, Attempt> attemptsIn(Tables store, String channel) {
        BiFunction<LocalRow, Tables, Attempt> attempt = requireNonNull(attempts.get(channel));
        return row -> attempt.apply(row, store);
    }

    /** Adds an observer of all calls, such as metrics. What it throws is dropped. */
    public void observe(CallObserver observer) {
        calls.observe(observer);
    }

    /** A listed store may have no relay yet. */
    private void parked(String store, ShardId shard) {
        Optional<Map<String, LocalDestination>> ofStore = store.equals(Tenants.DEFAULT_STORE)
                ? Optional.of(destinations)
                : Optional.ofNullable(listed.get(store)).map(Listed::destinations);
        ofStore.ifPresent(all -> requireNonNull(all.get(shard.channel())).stored(shard));
    }

    /** Adds the default store's local channels and those of its parked events to the publisher of the other channels. */
    public Publisher publisher(Publisher brokers) {
        return new LocalPublisher(brokers, Map.copyOf(destinations));
    }

    /**
     * The same for any store. All stores share each channel's threads and capacity. It replaces an earlier publisher for a
     * listed store of that name, and does not block.
     */
    public Publisher publisher(Publisher brokers, Store store) {
        if (store.name().equals(Tenants.DEFAULT_STORE)) {
            return publisher(brokers);
        }
        Tables tables = routes.tablesOf(store);
        Map<String, LocalDestination> own = new HashMap<>();
        destinations.forEach((channel, sibling) -> own.put(channel, sibling.in(tables, attemptsIn(tables, channel))));
        Listed added = new Listed(store, Map.copyOf(own));
        Optional.ofNullable(listed.put(store.name(), added)).ifPresent(Listed::close);
        return new LocalPublisher(brokers, added.destinations());
    }

    /** Releases the channels of a listed store whose relay has stopped, and interrupts the calls that it has left behind. */
    public void forget(Store store) {
        Listed known = listed.get(store.name());
        if (known != null && known.store().equals(store) && listed.remove(store.name(), known)) {
            known.close();
            routes.forget(store);
        }
    }

    /** Feeds a channel's consumers from a connector's stream. */
    public void subscribe(String channel, org.reactivestreams.Publisher<? extends Message<?>> stream) {
        subscribe(channel, stream, message -> null);
    }

    /** The same, with a way to find the partitions of messages that do not name theirs. It is asked once for each. */
    public void subscribe(
            String channel,
            org.reactivestreams.Publisher<? extends Message<?>> stream,
            Function<Message<?>, @Nullable Assignment> assignments) {
        Delivery delivery = requireNonNull(deliveries.get(channel));
        var consumers = new ChannelSubscriber.Consumers(
                dispatcher.support()::read, arrivals(delivery), () -> dispatcher.reportFailure(channel));
        var subscriber = new ChannelSubscriber(
                dispatcher.settings(channel),
                dispatcher.retries(channel).channel().attempts(),
                requireNonNull(schedulers.get(channel)),
                consumers,
                assignments);
        subscribers.add(subscriber);
        subscriber.subscribeTo(stream);
    }

    /** {@code Tenants.derive} is the application's code, and a connector's thread lacks the application's context. */
    private Function<Envelope, Attempt> arrivals(Delivery delivery) {
        if (!routes.hasTenants()) {
            return delivery::received;
        }
        Executor context = threads.parts();
        return event -> {
            if (event.metadata().tenant().isPresent()) {
                return delivery.received(event);
            }
            AtomicReference<Attempt> attempt = new AtomicReference<>();
            context.execute(() -> attempt.set(delivery.received(event)));
            return requireNonNull(attempt.get());
        };
    }

    /** The names of each channel's consumers. */
    public Map<String, List<String>> consumers() {
        return dispatcher.channels().stream().collect(Collectors.toMap(channel -> channel, dispatcher::consumers));
    }

    /** The calls that have outlasted their channel's {@code slow-after}, the longest first. */
    public List<SlowCall> slowCalls() {
        return schedulers.values().stream()
                .flatMap(scheduler -> scheduler.slowCalls().stream())
                .sorted(Comparator.comparing(SlowCall::elapsed).reversed())
                .toList();
    }

    /** The channels from brokers that make no progress, by name. */
    public List<StalledConsumer> stalledConsumers() {
        return subscribers.stream()
                .flatMap(subscriber -> subscriber.stalls().find(slowCalls()).stream())
                .sorted(Comparator.comparing(StalledConsumer::channel))
                .toList();
    }

    /** For how long the oldest failing or waiting message of a broker's channel has been retried on this node; else zero. */
    public Duration retryAge(String channel) {
        return subscribers.stream()
                .flatMap(subscriber -> subscriber.stalls().retryAge(channel).stream())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** No consumer is called before this. */
    public void start() {
        schedulers.values().forEach(CallScheduler::start);
    }

    /**
     * Stops the relay while local consumers can still finish, and lets received events finish that lie before started ones,
     * which would otherwise come again. From now on a failure costs its event no attempt, since the
     * consumer's beans may be gone. Calls that run beyond the grace are interrupted.
     */
    public void stop(Duration grace, Runnable stopRelay) {
        long deadline = System.nanoTime() + grace.toNanos();
        stopping = true;
        subscribers.forEach(ChannelSubscriber::stop);
        try {
            stopRelay.run();
        } finally {
            subscribers.forEach(subscriber -> subscriber.awaitDrained(deadline));
            schedulers.values().forEach(CallScheduler::stop);
            schedulers.values().forEach(scheduler -> scheduler.join(deadline));
            dispatcher.closeDeserializers();
        }
    }
}
