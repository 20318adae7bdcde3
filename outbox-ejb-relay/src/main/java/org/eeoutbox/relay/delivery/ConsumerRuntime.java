package org.eeoutbox.relay.delivery;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.eeoutbox.internal.Envelope;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.consumer.FailurePolicy;
import org.eeoutbox.relay.engine.Publisher;
import org.eeoutbox.relay.engine.WorkerThreads;
import org.eeoutbox.spi.OutboxStore;
import org.jspecify.annotations.Nullable;

/** Owns the consumers' threads. They start after the application's own {@code Startup} observers. Thread-safe. */
@ApplicationScoped
public class ConsumerRuntime {

    private final List<ConsumerThreads> local = new ArrayList<>();
    private final List<ConsumerThreads> subscribed = new ArrayList<>();
    private @Nullable LocalPublisher publisher;
    private boolean started;

    /** The local channels, how many consumers each runs at once, and the CloudEvents source of their events. */
    public record LocalChannels(Set<String> names, int concurrency, String source) {}

    /** Servers differ in whether this comes before or after the relay's start. */
    synchronized void applicationStarted(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
        if (!started) {
            started = true;
            all().forEach(ConsumerThreads::start);
        }
    }

    /** Adds local delivery to the publisher of the other channels. */
    public synchronized Publisher deliverLocally(
            LocalChannels channels,
            Publisher brokers,
            Dispatcher dispatcher,
            OutboxStore store,
            WorkerThreads factory) {
        Map<String, Executor> threads = new HashMap<>();
        channels.names().forEach(name -> threads.put(name, add(local, factory, channels.concurrency())));
        publisher = new LocalPublisher(
                brokers,
                threads,
                event -> dispatcher.dispatch(event.channel(), Envelope.of(event, channels.source())),
                new PoolProbe(() -> store.pending(channels.names()), add(local, factory, 1), System::nanoTime));
        return publisher;
    }

    /** Feeds a channel's consumers from a connector. */
    public synchronized void subscribe(
            String channel, FailurePolicy policy, StreamHolder stream, Dispatcher dispatcher, WorkerThreads factory) {
        var consumers = new ChannelSubscriber.Consumers(
                message -> dispatcher.dispatchMessage(channel, message),
                dispatcher::idOf,
                () -> dispatcher.reportFailure(channel));
        new ChannelSubscriber(channel, policy, add(subscribed, factory, 1), consumers).subscribeTo(stream);
    }

    /** Stops the relay while local consumers can still finish. Consumers that run beyond the grace are interrupted. */
    public synchronized void stop(Duration grace, Runnable stopRelay) {
        long deadline = System.nanoTime() + grace.toNanos();
        subscribed.forEach(ConsumerThreads::stop);
        if (publisher != null) {
            publisher.stopping();
        }
        try {
            stopRelay.run();
        } finally {
            local.forEach(ConsumerThreads::stop);
            all().forEach(threads -> threads.join(deadline));
        }
    }

    private Stream<ConsumerThreads> all() {
        return Stream.concat(local.stream(), subscribed.stream());
    }

    private ConsumerThreads add(List<ConsumerThreads> group, WorkerThreads factory, int size) {
        ConsumerThreads threads = new ConsumerThreads(factory, size);
        group.add(threads);
        if (started) {
            threads.start();
        }
        return threads;
    }
}
