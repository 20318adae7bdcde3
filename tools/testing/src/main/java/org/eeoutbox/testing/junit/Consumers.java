package org.eeoutbox.testing.junit;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.RelayedEvent;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.manual.EventCodec;
import org.eeoutbox.relay.delivery.manual.ManualDelivery;
import org.eeoutbox.relay.delivery.manual.ManualDelivery.FailureListener;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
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
    private final ConsumerFailures failures = new ConsumerFailures();
    private final Set<String> awaitingQuarantine = new HashSet<>();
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
        Optional<Throwable> failure = attempt(event.channel(), event.message().type(), listener -> {
            result.set(delivery.claimed(row, source, listener));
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
        attempt(channel, event.metadata().type(), listener -> delivery.received(channel, event, listener));
    }

    private Optional<Throwable> attempt(
            String channel, String type, Function<FailureListener, Optional<Throwable>> attempt) {
        Map<String, Failure> byConsumer = new LinkedHashMap<>();
        Optional<Throwable> failure;
        try {
            // As on a server, the consumer shares neither the caller's thread nor its request context.
            failure = CompletableFuture.supplyAsync(
                            () -> attempt.apply(byConsumer::put),
                            task -> RelayRun.daemon(task).start())
                    .get();
        } catch (ExecutionException e) {
            failure = Optional.of(requireNonNull(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while a consumer of '" + channel + "' was running.", e);
        }
        byConsumer.forEach((consumer, each) -> noteFailure(consumer, channel, type, each));
        if (failure.isPresent() && byConsumer.isEmpty()) {
            Throwable cause = RedactedException.original(failure.get());
            if (!failures.meetExpectations(cause)) {
                failures.add(new ConsumerFailedException(channel, type, cause));
            }
        }
        return failure;
    }

    private void noteFailure(String consumer, String channel, String type, Failure failure) {
        Throwable cause = RedactedException.original(failure.cause());
        boolean expected = failures.meetExpectations(cause);
        if (!expected) {
            failures.add(new ConsumerFailedException(consumer, declaredChannel(channel, consumer), type, cause));
        }
        String ofCopies = Parking.channel(channel, consumer);
        if (failure.kind() == Kind.PERMANENT && parkedChannels().contains(ofCopies)) {
            awaitingQuarantine.add(ofCopies);
        }
    }

    /** The channel as {@code @Incoming} names it, also for a parked copy. */
    private String declaredChannel(String channel, String consumer) {
        return channels().stream()
                .filter(each -> Parking.channel(each, consumer).equals(channel))
                .findFirst()
                .orElse(channel);
    }

    /** Returns and forgets the channels on which copies were parked after a permanent failure. */
    Set<String> takeChannelsAwaitingQuarantine() {
        Set<String> channels = Set.copyOf(awaitingQuarantine);
        awaitingQuarantine.clear();
        return channels;
    }

    ManualDelivery delivery() {
        return delivery;
    }

    ConsumerFailures failures() {
        return failures;
    }
}
