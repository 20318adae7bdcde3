package org.eeoutbox.relay.delivery;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.CallObserver;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.consumer.ConsumerSettings;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.batch.BatchDelivery;
import org.eeoutbox.relay.delivery.broker.ChannelSubscriber;
import org.eeoutbox.relay.delivery.call.CallFailureClassifier;
import org.eeoutbox.relay.delivery.call.ChannelDeliveries;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.Recipient;
import org.eeoutbox.relay.delivery.crash.CrashGuard;
import org.eeoutbox.relay.delivery.isolation.CallAdmission;
import org.eeoutbox.relay.delivery.isolation.CallLimits;
import org.eeoutbox.relay.delivery.isolation.ConsumerIsolation;
import org.eeoutbox.relay.delivery.isolation.PoolMeter;
import org.eeoutbox.relay.delivery.isolation.PoolReserve;
import org.eeoutbox.relay.delivery.presence.Heartbeat;
import org.eeoutbox.relay.delivery.presence.HeartbeatPoll;
import org.eeoutbox.relay.delivery.presence.OtherNodes;
import org.eeoutbox.relay.delivery.presence.OwnConsumers;
import org.eeoutbox.relay.delivery.presence.Pauses;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreGate;
import org.eeoutbox.relay.delivery.route.TenantGate;
import org.eeoutbox.relay.delivery.schedule.CallThreads;
import org.eeoutbox.relay.delivery.schedule.Scheduler;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the events of all typed consumers of one deployment: one scheduler for each channel, fed by the relay or by a
 * connector. Set up on a thread of the application, then started once and stopped once. Thread-safe.
 */
public final class DeliveryEngine {

    /**
     * The relay's settings that the delivery engine needs.
     *
     * @param source the CloudEvents source of local events
     * @param relayed the channels that the relay has in its plan
     * @param nodeListLease for how long a node relies on its list of the other nodes
     */
    public record Defaults(String source, Set<String> relayed, Duration nodeListLease) {}

    private static final Duration ROLLBACK_TIME = Duration.ofSeconds(2);

    /** How long a pause may wait for a connector to commit, so that finished calls are not repeated after the pause. */
    private static final Duration PAUSE_GRACE = Duration.ofSeconds(2);

    private final ConsumerRegistry registry;
    private final Routes routes;
    private final WorkerThreads threads;
    private final LongSupplier clock;
    private final Map<String, Scheduler> schedulers = new HashMap<>();
    private final Map<String, ChannelDeliveries> deliveries = new HashMap<>();

    private final List<ChannelSubscriber> subscribers = new CopyOnWriteArrayList<>();
    private final List<CallObserver> observers = new CopyOnWriteArrayList<>();
    private final LocalChannels local;
    private final StoppedConsumers stopped = new StoppedConsumers();
    private final Pauses pauses;
    private final HeartbeatPoll poll;

    private final Heartbeat heartbeat;
    private volatile boolean started;
    private volatile boolean stopping;

    /**
     * Creates the engine with a scheduler for each channel, without starting it.
     *
     * @param parking supplies the default store's parking when it is needed, as with {@code on-failure=park} or when a
     *     local call outlasts its claim
     */
    public DeliveryEngine(
            ConsumerRegistry registry,
            Supplier<Parking> parking,
            Supplier<MissedEvents> gaps,
            OwnConsumers own,
            Defaults defaults,
            WorkerThreads threads,
            LongSupplier nanoClock) {
        this.registry = registry;
        this.routes = new Routes(registry, parking, false, nanoClock);
        this.local = new LocalChannels(routes, defaults);

        this.threads = threads;
        this.clock = nanoClock;
        Supplier<NodeDirectory> directory = registry::nodes;
        OtherNodes nodes = new OtherNodes(own.node(), directory);
        this.pauses = new Pauses(
                own.subscriptions(),
                this::commitBeforePause,
                (each, paused) -> recipient(each.channel(), each.consumer()).setPaused(paused));
        var store =
                new HeartbeatPoll.DefaultStore(directory, routes.defaultStore().available());
        this.poll = new HeartbeatPoll(store, nodes, pauses, defaults.nodeListLease(), nanoClock);
        this.heartbeat = new Heartbeat(own, directory, gaps, poll, nanoClock);
        CrashGuard crashes = new CrashGuard(heartbeat.record(), this::eventName);
        CallFailureClassifier classifier =
                new CallFailureClassifier(registry, routes, () -> stopping, /* repeats= */ true, crashes);
        PoolReserve pool =
                new PoolReserve(new PoolMeter(registry.support()::holdConnection, threads.retrying()), nanoClock);
        for (ConsumerChannel channel : registry.channels()) {
            CallLimits limits = limitsOf(channel);
            var admission = new CallAdmission(limits, pool, nanoClock);
            var events =
                    new ChannelDeliveries(channel, routes, classifier, observers, local::parked, admission, nanoClock);
            events.pauseCheck().use(poll);
            events.copiesForOthers().use(nodes, heartbeat.missedEvents());
            add(events, limits);
        }
    }

    private String eventName(Call call) {
        return requireNonNull(deliveries.get(call.channel()))
                .channel()
                .settings()
                .nameOf(call.event());
    }

    private static CallLimits limitsOf(ConsumerChannel channel) {
        ConsumerSettings settings = channel.settings();

        boolean diverts = settings.diverts(channel.consumers().size());
        return new CallLimits(
                settings.callsAtOnce(), settings.spareThreads(), settings.slowAfter(), settings.parks(), diverts);
    }

    private void add(ChannelDeliveries events, CallLimits limits) {
        String channel = events.channel().name();
        ConsumerSettings settings = events.channel().settings();
        int concurrency = limits.concurrency();
        int dedicated = limits.diverts() ? events.recipients().size() * limits.mostCalls() : 0;
        StoreGate gate = new StoreGate(settings, clock, routes::forgetIfRetired);
        Scheduler scheduler = new Scheduler(
                settings,
                new CallThreads(concurrency, settings.spareThreads(), dedicated, threads),
                clock,
                BatchDelivery.of(events, registry.support()),
                routes.hasTenants() ? new TenantGate(gate, settings, concurrency, clock) : gate);
        schedulers.put(channel, scheduler);
        deliveries.put(channel, events);
        local.add(events, scheduler, gate, limits.diverts());
    }

    public Heartbeat heartbeat() {
        return heartbeat;
    }

    /** Begins to observe the consumers for the node's report, given each channel's {@code max-rate} or 0. */
    public ConsumerReports reports(ToIntFunction<String> maxRates) {
        Map<String, ChannelLoad> loads = new HashMap<>();
        for (ConsumerChannel each : registry.channels()) {
            loads.put(
                    each.name(),
                    new ChannelLoad(each.settings().callsAtOnce(), maxRates.applyAsInt(each.name()), clock));
        }
        ConsumerReports reports = new ConsumerReports(deliveries, schedulers, subscribers, loads, clock);
        observe(reports);
        return reports;
    }

    /** Listens to the default store's relay, so that the pauses are read again after an outage. */
    public HeartbeatPoll poll() {
        return poll;
    }

    public Pauses pauses() {
        return pauses;
    }

    /** The incoming channels that a pause has stopped entirely, by the names that their connectors use. */
    public Set<String> waitingIncomingChannels() {
        return pauses.waitingChannels().stream()
                .flatMap(name -> registry.channel(name).incomingName().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Lets the connectors of these channels commit before a pause begins. A paused consumer is not called, so messages
     * that can only be acked together must finish first.
     */
    private void commitBeforePause(Set<String> channels) {
        long deadline = System.nanoTime() + PAUSE_GRACE.toNanos();
        List<ChannelSubscriber> pausing = subscribers.stream()
                .filter(subscriber -> channels.contains(subscriber.channel()))
                .toList();
        pausing.forEach(ChannelSubscriber::prepareForPause);
        pausing.forEach(subscriber -> subscriber.awaitCommit(deadline));
    }

    /** Adds an observer of all calls, such as metrics. The observer's exceptions are ignored. */
    public void observe(CallObserver observer) {
        observers.add(observer);
    }

    /**
     * Returns the relay's destinations for the default store: the given broker destinations, plus the local channels
     * and parking channels.
     */
    public Destinations destinations(Destinations brokers) {
        return local.destinations(brokers);
    }

    /**
     * Returns the relay's destinations for a store: the given broker destinations, plus the local channels and parking
     * channels. All stores share each channel's threads and capacity. Replaces the earlier destinations of a tenant
     * store with the same name. Does not block.
     */
    public Destinations destinations(Destinations brokers, Store store) {
        return local.destinations(brokers, store);
    }

    /**
     * Releases the channels of a tenant store whose relay has stopped, and interrupts its calls that are still running.
     */
    public void forget(Store store) {
        local.forget(store);
    }

    /**
     * Feeds a channel's consumers from a connector's stream.
     *
     * @param assignments finds the partition of a message that does not name its own; called once for each message
     */
    public void subscribe(
            String channel,
            org.reactivestreams.Publisher<? extends Message<?>> stream,
            Function<Message<?>, @Nullable Assignment> assignments) {
        ChannelDeliveries events = requireNonNull(deliveries.get(channel));
        ConsumerChannel own = events.channel();
        var consumers = new ChannelSubscriber.Consumers(
                own::read,
                arrivals(events),
                own::reportFailure,
                () -> events.recipients().stream()
                        .filter(Recipient::isPaused)
                        .map(Recipient::name)
                        .collect(Collectors.toSet()));
        var subscriber =
                new ChannelSubscriber(own.settings(), requireNonNull(schedulers.get(channel)), consumers, assignments);
        subscribers.add(subscriber);
        subscriber.subscribeTo(stream);
    }

    /**
     * Returns the function that creates a received message's delivery. It runs {@code Tenants.derive} in the
     * application's context, which a connector's thread lacks.
     */
    private Function<Supplier<Envelope>, Delivery> arrivals(ChannelDeliveries channel) {
        if (!routes.hasTenants()) {
            return channel::received;
        }
        Executor context = threads.parts();
        return event -> {
            AtomicReference<@Nullable Delivery> delivery = new AtomicReference<>();
            try {
                if (event.get().metadata().tenant().isEmpty()) {
                    context.execute(() -> delivery.set(channel.received(event)));
                }
            } catch (RuntimeException | LinkageError e) {
                // The delivery reads the message again on a managed thread, and reports the failure there.
            }
            return requireNonNullElseGet(delivery.get(), () -> channel.received(event));
        };
    }

    /** The names of each channel's consumers. */
    public Map<String, List<String>> consumers() {
        return registry.channels().stream()
                .collect(Collectors.toMap(
                        ConsumerChannel::name,
                        channel -> channel.consumers().stream()
                                .map(TypedConsumer::name)
                                .toList()));
    }

    /** Returns a consumer's isolation state, such as whether it is diverted or its circuit breaker is open. */
    public ConsumerIsolation isolation(String channel, String consumer) {
        return recipient(channel, consumer).isolation();
    }

    private Recipient recipient(String channel, String consumer) {
        return requireNonNull(deliveries.get(channel)).recipients().stream()
                .filter(each -> each.name().equals(consumer))
                .findFirst()
                .orElseThrow();
    }

    /** The consumer that has lately taken the most time, for each channel that is making calls now. */
    public Map<String, String> busiestConsumers() {
        Map<String, String> busiest = new HashMap<>();
        schedulers.forEach((channel, each) -> each.busiestConsumer().ifPresent(name -> busiest.put(channel, name)));
        return busiest;
    }

    /** The calls that have outlasted their channel's {@code slow-after}, the longest first. */
    public List<SlowCall> slowCalls() {
        return schedulers.values().stream()
                .flatMap(scheduler -> scheduler.slowCalls().stream())
                .sorted(Comparator.comparing(SlowCall::elapsed).reversed())
                .toList();
    }

    /**
     * Returns the channels that have a stopped consumer, and the broker channels that make no progress for another
     * reason, sorted by name.
     */
    public List<StalledConsumer> stalledConsumers() {
        Map<String, StalledConsumer> byCalls = new HashMap<>();
        deliveries.forEach((channel, events) -> StoppedConsumers.describe(events.recipients())
                .ifPresent(reason -> byCalls.put(
                        channel, new StalledConsumer(channel, reason, Optional.empty(), Optional.empty()))));
        Stream<StalledConsumer> others = subscribers.stream()
                .filter(subscriber -> !byCalls.containsKey(subscriber.channel()))
                .flatMap(subscriber -> subscriber.stalls().find(slowCalls()).stream());
        return Stream.concat(byCalls.values().stream(), others)
                .sorted(Comparator.comparing(StalledConsumer::channel))
                .toList();
    }

    /**
     * Logs the consumers that have been stopped by calls that do not return, or have recovered, since this method last
     * ran.
     */
    public void logStoppedConsumers() {
        deliveries.forEach(stopped::logChanges);
    }

    /**
     * Returns how long the oldest failing or waiting message of a broker's channel has been retried on this node, or
     * zero if there is none.
     */
    public Duration retryAge(String channel) {
        return subscribers.stream()
                .flatMap(subscriber -> subscriber.stalls().retryAge(channel).stream())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /**
     * Starts the retries that are due. Needed only after the injected clock has jumped, since the schedulers sleep in
     * real time.
     */
    public void releaseDueRetries() {
        schedulers.values().forEach(Scheduler::releaseDueJobs);
    }

    /** Starts the schedulers of all channels. No consumer is called until then. */
    public void start() {
        schedulers.values().forEach(Scheduler::start);
        started = true;
    }

    /**
     * Stops delivery. The relay stops first, while local consumers can still finish.
     *
     * <p>A broker's event is still processed if it precedes a started one or shares its transaction, since the started
     * event would otherwise be redelivered. A paused channel cannot do that. From now on a failure uses no attempt,
     * since the consumer's beans may be gone. Calls that outlast {@code grace} are interrupted, and get a moment to
     * roll back.
     *
     * @param poll makes the relays poll. During a release, they deliver other nodes' copies for up to two thirds of {@code grace}
     */
    public void stop(Duration grace, Runnable poll, Runnable stopRelay) {
        long deadline = System.nanoTime() + grace.toNanos();
        stopping = true;
        subscribers.forEach(ChannelSubscriber::stop);
        try {
            if (started) {
                heartbeat.handOver(grace.multipliedBy(2).dividedBy(3), local::claimOnlyCopies, poll, local::hasCopies);
            }
            stopRelay.run();
        } finally {
            for (ChannelSubscriber subscriber : subscribers) {
                if (!requireNonNull(deliveries.get(subscriber.channel())).isPaused()) {
                    subscriber.awaitDrained(deadline);
                }
            }
            schedulers.values().forEach(Scheduler::stop);
            schedulers.values().forEach(scheduler -> scheduler.join(deadline));
            long rolledBack = System.nanoTime() + ROLLBACK_TIME.toNanos();
            schedulers.values().forEach(scheduler -> scheduler.close(rolledBack));
            heartbeat.leave(grace);
            registry.channels().forEach(ConsumerChannel::close);
        }
    }
}
