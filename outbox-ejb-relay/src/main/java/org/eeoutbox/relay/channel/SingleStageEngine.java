package org.eeoutbox.relay.channel;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collector;
import org.eclipse.microprofile.reactive.streams.operators.spi.Graph;
import org.eclipse.microprofile.reactive.streams.operators.spi.ReactiveStreamsEngine;
import org.eclipse.microprofile.reactive.streams.operators.spi.Stage;
import org.eclipse.microprofile.reactive.streams.operators.spi.SubscriberWithCompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Processor;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Builds the streams that the outbox's own connectors return: {@code fromPublisher}, {@code fromSubscriber} and {@code
 * forEach}. They have no operators, so an application needs no library that implements any. Stateless.
 */
@NullMarked
final class SingleStageEngine implements ReactiveStreamsEngine {

    @Override
    @SuppressWarnings("unchecked")
    public <T> Publisher<T> buildPublisher(Graph graph) {
        if (onlyStage(graph) instanceof Stage.PublisherStage stage) {
            return (Publisher<T>) stage.getRsPublisher();
        }
        throw unsupported();
    }

    /** The stage of {@code fromSubscriber} never completes, since its subscriber is returned unwrapped. */
    @Override
    @SuppressWarnings("unchecked")
    public <T, R> SubscriberWithCompletionStage<T, R> buildSubscriber(Graph graph) {
        Stage only = onlyStage(graph);
        CompletableFuture<R> result = new CompletableFuture<>();
        if (only instanceof Stage.SubscriberStage stage) {
            return new Built<>((Subscriber<T>) stage.getRsSubscriber(), result);
        }
        if (only instanceof Stage.Collect stage) {
            return new Built<>(new Collecting<>((Collector<T, Object, R>) stage.getCollector(), result), result);
        }
        throw unsupported();
    }

    @Override
    public <T, R> Processor<T, R> buildProcessor(Graph graph) {
        throw unsupported();
    }

    @Override
    public <T> CompletionStage<T> buildCompletion(Graph graph) {
        throw unsupported();
    }

    private static Stage onlyStage(Graph graph) {
        Collection<Stage> stages = graph.getStages();
        if (stages.size() != 1) {
            throw unsupported();
        }
        return stages.iterator().next();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException(
                "Its stream has operators, which need an implementation of Reactive Messaging");
    }

    private record Built<T, R>(Subscriber<T> getSubscriber, CompletionStage<R> getCompletion)
            implements SubscriberWithCompletionStage<T, R> {}

    private static final class Collecting<T, A, R> implements Subscriber<T> {

        private final Collector<T, A, R> collector;
        private final A state;
        private final CompletableFuture<R> result;
        private volatile @Nullable Subscription subscription;

        Collecting(Collector<T, A, R> collector, CompletableFuture<R> result) {
            this.collector = collector;
            this.state = collector.supplier().get();
            this.result = result;
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            this.subscription = subscription;
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(T element) {
            try {
                collector.accumulator().accept(state, element);
            } catch (RuntimeException | LinkageError e) {
                onError(e);
                Subscription current = subscription;
                if (current != null) {
                    current.cancel();
                }
            }
        }

        @Override
        public void onError(Throwable cause) {
            result.completeExceptionally(cause);
        }

        @Override
        public void onComplete() {
            result.complete(collector.finisher().apply(state));
        }
    }
}
