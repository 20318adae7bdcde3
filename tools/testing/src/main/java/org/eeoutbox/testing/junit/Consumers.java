package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.manual.EventCodec;
import org.eeoutbox.relay.delivery.manual.ManualDelivery;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.jspecify.annotations.Nullable;

/** Delivers to the application's consumers, and remembers the deliveries and failures. Used by one thread at a time. */
final class Consumers {
    private record Delivered(String channel, Envelope event) {}

    private final ConsumerRegistry registry;
    private final Supplier<Parking> parking;
    private final Map<String, Delivered> delivered = new LinkedHashMap<>();
    private final Deque<ConsumerFailedException> failures = new ArrayDeque<>();
    private ManualDelivery delivery;
    private boolean parks;
    private long sequence;

    Consumers(ConsumerRegistry registry, Supplier<Parking> parking, boolean parks) {
        this.parks = parks;
        this.registry = registry;
        this.parking = parking;
        this.delivery = new ManualDelivery(registry, parking, parks);
    }

    Set<String> channels() {
        return registry.channelNames();
    }

    Set<String> parkedChannels() {
        return delivery.parkedChannels();
    }

    void enableParking() {
        if (parkedChannels().isEmpty()) {
            throw new IllegalStateException("No channel parks its events. Set 'outbox.consumer.<channel>.on-failure' to"
                    + " 'park' for one of " + new TreeSet<>(channels()) + ".");
        }
        parks = true;
        delivery = new ManualDelivery(registry, parking, true);
    }

    /** Only an event that has a sequence waits behind its aggregate's parked ones. */
    void fromOtherService(String channel, OutboxMessage message) {
        boolean numbered = parks
                && message.ordered()
                && registry.channel(channel).settings().parks();
        fromBroker(
                channel,
                EventCodec.envelope(
                        message, numbered ? OptionalLong.of(++sequence) : OptionalLong.empty(), Instant.now()));
    }

    /** Like a broker, keeps the event for redelivery even if a consumer fails. */
    void fromBroker(String channel, Envelope sent) {
        Envelope event = EventCodec.withKey(sent);
        delivered.put(event.metadata().id(), new Delivered(channel, event));
        receive(channel, event);
    }

    /** Takes a local event or a parked copy. Returns the nack, after which the retry is up to the relay. */
    SendResult fromRelay(Claimed row, String source) {
        OutboxEvent event = row.event();
        AtomicReference<@Nullable SendResult> result = new AtomicReference<>();
        Optional<Throwable> failure = attempt(event.channel(), event.message().type(), () -> {
            result.set(delivery.claimed(row, source));
            return result.get() instanceof SendResult.Decided nack ? Optional.of(nack.cause()) : Optional.empty();
        });
        if (failure.isEmpty() && channels().contains(event.channel())) {
            Envelope sent = Envelope.of(event, source);
            Envelope relayed = new Envelope(new RelayedEvent(sent.metadata()), sent.payload());
            delivered.put(sent.metadata().id(), new Delivered(event.channel(), relayed));
        }
        return requireNonNullElseGet(result.get(), () -> new SendResult.Refused(failure.orElseThrow()));
    }

    void redeliver() {
        if (delivered.isEmpty()) {
            throw new IllegalStateException("No event has reached a consumer yet. Call relay() or receive() first.");
        }
        delivered.values().forEach(each -> receive(each.channel(), each.event()));
    }

    private void receive(String channel, Envelope event) {
        attempt(channel, event.metadata().type(), () -> delivery.received(channel, event));
    }

    private Optional<Throwable> attempt(String channel, String type, Supplier<Optional<Throwable>> attempt) {
        Optional<Throwable> failure;
        try {
            // As on a server, the consumer shares neither the caller's thread nor its request context.
            failure = CompletableFuture.supplyAsync(
                            attempt, task -> RelayRun.daemon(task).start())
                    .get();
        } catch (ExecutionException e) {
            failure = Optional.of(requireNonNull(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while a consumer of '" + channel + "' was running.", e);
        }
        failure.ifPresent(
                cause -> failures.add(new ConsumerFailedException(channel, type, RedactedException.original(cause))));
        return failure;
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
