package org.eeoutbox.tests.reprocess;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.delivery.DeliveryEngine;
import org.eeoutbox.relay.engine.BrokerDestination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.spi.OutboxStore;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** A running relay and delivery engine. What it publishes to a broker comes back to its own consumers. */
final class Node implements AutoCloseable {

    static final int SHARDS = 2;
    static final String SOURCE = "/shop";

    final Link link = new Link();
    final List<OutboxEvent> sentToBroker = new CopyOnWriteArrayList<>();

    private final Application application;
    private final ScheduledExecutorService heartbeat = Executors.newSingleThreadScheduledExecutor(this::newThread);
    private final DeliveryEngine delivery;
    private final Relay relay;
    private Subscriber<? super Message<?>> subscriber;

    Node(Application application, DataSource source, boolean subscribes) {
        this.application = application;
        ChannelExtension channels = application.call(
                () -> application.beans().select(ChannelExtension.class).get());
        delivery = application.call(() -> channels.consumers()
                .engine(application.beans(), this::newThread)
                .orElseThrow());
        relay = application.call(() -> {
            OutboxStore store = new JdbcOutboxStore(
                    source, application.beans().select(Schema.class).get(), SHARDS, true);
            return new Relay(
                    store,
                    delivery.destinations(Destinations.all((BrokerDestination) this::send)),
                    channels.channels(),
                    channels.settings().orElseThrow().relay(),
                    new RelayRuntime(
                            this::newThread,
                            System::nanoTime,
                            Math::random,
                            channels.classifier(application.beans()),
                            List.of()));
        });
        if (subscribes) {
            delivery.subscribe("orders", (org.reactivestreams.Publisher<Message<?>>) this::subscribe);
        }
        delivery.start();
        relay.start();
        var unused = heartbeat.scheduleWithFixedDelay(relay::heartbeat, 0, 20, TimeUnit.MILLISECONDS);
    }

    private void subscribe(Subscriber<? super Message<?>> consumers) {
        subscriber = consumers;
        consumers.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {}

            @Override
            public void cancel() {}
        });
    }

    /** The consumers' ack stands for the broker's, so that an event in the history has been consumed. */
    private CompletionStage<Void> send(OutboxEvent event) {
        sentToBroker.add(event);
        return receive(Envelope.of(event, SOURCE));
    }

    synchronized CompletableFuture<Void> receive(Envelope event) {
        Received message = new Received(event, new CompletableFuture<>());
        subscriber.onNext(message);
        return message.acked();
    }

    private record Received(Envelope envelope, CompletableFuture<Void> acked)
            implements Message<Object>, Envelope.Carrier {

        @Override
        public Object getPayload() {
            return envelope.payload();
        }

        @Override
        public CompletionStage<Void> ack() {
            acked.complete(null);
            return acked;
        }
    }

    private Thread newThread(Runnable task) {
        Thread thread = new Thread(() -> {
            link.enter();
            task.run();
        });
        thread.setDaemon(true);
        thread.setContextClassLoader(application.loader());
        return thread;
    }

    @Override
    public void close() {
        heartbeat.shutdown();
        delivery.stop(Duration.ofSeconds(1), () -> relay.stop(Duration.ofSeconds(1)));
    }
}
