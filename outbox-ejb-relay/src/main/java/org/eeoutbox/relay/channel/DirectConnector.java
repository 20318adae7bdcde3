package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.IncomingConnectorFactory;
import org.eclipse.microprofile.reactive.messaging.spi.OutgoingConnectorFactory;
import org.eclipse.microprofile.reactive.streams.operators.CompletionSubscriber;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.host.Threads;
import org.eeoutbox.relay.RelayLog;
import org.jspecify.annotations.NullMarked;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Opens channels through a connector's SPI, as Reactive Messaging would. The connector closes them when it is destroyed. */
@NullMarked
final class DirectConnector {

    private final String name;
    private final Object instance;
    private final ClassLoader loader;

    DirectConnector(String name, Bean<?> bean, BeanManager beans) {
        this.name = name;
        this.instance = beans.getReference(bean, bean.getBeanClass(), beans.createCreationalContext(bean));
        this.loader = bean.getBeanClass().getClassLoader();
    }

    @SuppressWarnings("unchecked")
    Sink outgoing(String channel, Config attributes) {
        var subscriber = (CompletionSubscriber<Message<Object>, Void>) open(
                channel,
                OutgoingConnectorFactory.class,
                "cannot publish",
                factory -> factory.getSubscriberBuilder(attributes).build(new SingleStageEngine()));
        subscriber.getCompletion().whenComplete((done, failure) -> {
            if (failure != null) {
                RelayLog.CONNECTOR_FAILED.log(failure, "use", channel, name, "");
            }
        });
        Line line = new Line(() -> {});
        line.subscribe(new FlowSubscriber<>(subscriber));
        return line;
    }

    Publisher<? extends Message<?>> incoming(String channel, Config attributes) {
        return open(
                channel,
                IncomingConnectorFactory.class,
                "cannot consume",
                factory -> factory.getPublisherBuilder(attributes).buildRs(new SingleStageEngine()));
    }

    /** The builders find their factory through the context class loader, which in an EAR may not see the connector. */
    private <F, T> T open(String channel, Class<F> direction, String otherwise, Function<F, T> opening) {
        String subject = "The connector '" + name + "' of the channel '" + channel + "' ";
        if (!direction.isInstance(instance)) {
            throw new OutboxConfigurationException(subject + otherwise + ".");
        }
        try {
            return Threads.withLoader(loader, () -> opening.apply(direction.cast(instance)));
        } catch (UnsupportedOperationException e) {
            throw new OutboxConfigurationException(subject + "cannot be fed by the outbox. " + e.getMessage() + ".");
        }
    }

    /** Independent of the version of Reactive Streams, whose {@code FlowAdapters} came late. */
    private record FlowSubscriber<T>(Subscriber<T> target) implements Flow.Subscriber<T> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            target.onSubscribe(new Subscription() {
                @Override
                public void request(long count) {
                    subscription.request(count);
                }

                @Override
                public void cancel() {
                    subscription.cancel();
                }
            });
        }

        @Override
        public void onNext(T element) {
            target.onNext(element);
        }

        @Override
        public void onError(Throwable cause) {
            target.onError(cause);
        }

        @Override
        public void onComplete() {
            target.onComplete();
        }
    }
}
