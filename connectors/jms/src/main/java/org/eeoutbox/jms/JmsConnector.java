package org.eeoutbox.jms;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Produces;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;
import org.eclipse.microprofile.reactive.messaging.spi.IncomingConnectorFactory;
import org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory;
import org.eclipse.microprofile.reactive.streams.operators.PublisherBuilder;
import org.eclipse.microprofile.reactive.streams.operators.ReactiveStreams;
import org.eclipse.microprofile.reactive.streams.operators.SubscriberBuilder;
import org.eeoutbox.internal.connector.IncomingChannels;
import org.eeoutbox.internal.support.ReceiveLoop;
import org.reactivestreams.Subscription;

/** Connects Reactive Messaging channels to JMS queues and topics. Wiring a channel does no I/O. Thread-safe. */
@ApplicationScoped
@Connector(JmsConnector.NAME)
public class JmsConnector implements OutgoingConnectorFactory, IncomingConnectorFactory {

    static final String NAME = "outbox-jms";

    private static final int CHECK_SECONDS = 10;

    private final List<JmsSource> incoming = new CopyOnWriteArrayList<>();
    private final List<Runnable> closers = new CopyOnWriteArrayList<>();
    private final List<ReceiveLoop<?>> waiting = new ArrayList<>();
    private final IncomingChannels channels = new IncomingChannels();
    private boolean started;

    /** For CDI. */
    public JmsConnector() {}

    @Override
    public SubscriberBuilder<? extends Message<?>, Void> getSubscriberBuilder(Config config) {
        JmsSettings settings = JmsSettings.of(config);
        SendQueue queue = new SendQueue(
                new BatchWriter(settings, incoming, System::nanoTime), settings.sendTimeout, System::nanoTime);
        closers.add(queue::close);
        return ReactiveStreams.fromSubscriber(queue);
    }

    @Override
    public PublisherBuilder<? extends Message<?>> getPublisherBuilder(Config config) {
        JmsSettings settings = JmsSettings.of(config);
        if (settings.destination.contains("{")) {
            throw settings.invalid(settings.destinationAttribute, "one queue or topic on an incoming channel");
        }
        JmsSource source = new JmsSource(settings);
        incoming.add(source);
        return ReactiveStreams.<Message<?>>fromPublisher(subscriber -> {
            JmsReceiver receiver = new JmsReceiver(source);
            ReceiveLoop<ReceivedMessage> loop = new ReceiveLoop<>(
                    receiver, subscriber::onNext, subscriber::onError, channels.register(settings.channel));
            receiver.afterLastTransaction(loop::stop);
            closers.add(() -> {
                receiver.awaitLastTransaction(ServerThreads.STOP_TIMEOUT);
                loop.stopAndWait(ServerThreads.STOP_TIMEOUT);
            });
            subscriber.onSubscribe(new Subscription() {
                @Override
                public void request(long count) {
                    loop.request(count);
                }

                @Override
                public void cancel() {
                    loop.cancel();
                }
            });
            startWithApplication(loop);
        });
    }

    @Produces
    IncomingChannels incomingChannels() {
        return channels;
    }

    /** Reactive Messaging subscribes during deployment, when a thread would lack the application's context. */
    private synchronized void startWithApplication(ReceiveLoop<?> loop) {
        if (started) {
            loop.start(ServerThreads.factory());
        } else {
            waiting.add(loop);
        }
    }

    /** Just before the consumers start. Weld subtracts priorities, so a higher one could overflow beside a negative one. */
    synchronized void applicationStarted(@Observes @Priority(Integer.MAX_VALUE / 2 - 1) Startup event) {
        requireTransactions();
        started = true;
        waiting.forEach(loop -> loop.start(ServerThreads.factory()));
        waiting.clear();
    }

    /** JMS has no connect timeout, so the check gets a thread. Each receiver repeats it before it receives. */
    private void requireTransactions() {
        if (incoming.isEmpty()) {
            return;
        }
        FutureTask<Optional<JmsSettings>> check = new FutureTask<>(() -> incoming.stream()
                .map(source -> source.settings)
                .filter(JmsConnector::lacksTransactions)
                .findFirst());
        Thread thread = ServerThreads.factory().newThread(check);
        thread.start();
        try {
            // Waiting for the result would take the whole time if the server dropped the thread.
            TimeUnit.SECONDS.timedJoin(thread, CHECK_SECONDS);
            check.get(0, TimeUnit.SECONDS).ifPresent(settings -> {
                throw settings.withoutTransactions();
            });
        } catch (ExecutionException | TimeoutException unavailable) {
            // An application starts without its broker.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean lacksTransactions(JmsSettings settings) {
        try {
            return new JmsClient(settings).transactions() == SessionTransactions.NONE;
        } catch (Exception reportedByTheReceiver) {
            return false;
        }
    }

    @PreDestroy
    void close() {
        closers.forEach(Runnable::run);
    }
}
