package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.Dispatcher;
import org.eeoutbox.relay.engine.RedactedException;

/** Calls the application's consumers, and remembers the deliveries and failures. Used by one thread at a time. */
final class Consumers {
    private record Delivery(String channel, Envelope event) {}

    private final Dispatcher dispatcher;
    private final Map<String, Delivery> delivered = new LinkedHashMap<>();
    private final Deque<ConsumerFailedException> failures = new ArrayDeque<>();

    Consumers(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    Set<String> channels() {
        return dispatcher.channels();
    }

    /** Like a broker, keeps the event for redelivery even if a consumer fails. */
    void fromBroker(String channel, Envelope event) {
        Delivery delivery = new Delivery(channel, event);
        delivered.put(event.metadata().id(), delivery);
        attempt(delivery);
    }

    /** Returns the failure, after which the retry is up to the relay. */
    Optional<Throwable> local(String channel, Envelope event) {
        Delivery delivery = new Delivery(channel, event);
        Optional<Throwable> failure = attempt(delivery);
        if (failure.isEmpty()) {
            delivered.put(event.metadata().id(), delivery);
        }
        return failure;
    }

    void redeliver() {
        if (delivered.isEmpty()) {
            throw new IllegalStateException("No event has reached a consumer yet. Call relay() or receive() first.");
        }
        delivered.values().forEach(this::attempt);
    }

    private Optional<Throwable> attempt(Delivery delivery) {
        try {
            // As on a server, the consumer shares neither the caller's thread nor its request context.
            CompletableFuture.runAsync(
                            () -> dispatch(delivery),
                            task -> RelayRun.daemon(task).start())
                    .get();
            return Optional.empty();
        } catch (ExecutionException e) {
            Throwable cause = requireNonNull(e.getCause());
            failures.add(new ConsumerFailedException(
                    delivery.channel(), delivery.event().metadata().type(), RedactedException.original(cause)));
            return Optional.of(cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "Interrupted while a consumer of '" + delivery.channel() + "' was running.", e);
        }
    }

    private void dispatch(Delivery delivery) {
        try {
            dispatcher.dispatch(delivery.channel(), delivery.event());
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    /** Throws and forgets the failures since the last call. */
    void report() {
        ConsumerFailedException first = failures.poll();
        if (first != null) {
            failures.forEach(first::addSuppressed);
            failures.clear();
            throw first;
        }
    }
}
