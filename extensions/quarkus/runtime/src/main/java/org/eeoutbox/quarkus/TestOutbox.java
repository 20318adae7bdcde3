package org.eeoutbox.quarkus;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.capture.Capture;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.quarkus.internal.CurrentTest;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.manual.EventCodec;
import org.eeoutbox.relay.delivery.manual.ManualDelivery;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.testing.server.internal.ConsumerFailure;

/**
 * Inspects and drives the outbox in a {@code @QuarkusTest}, which injects it. It is no bean outside tests. Unlike in the test kit for
 * servers, the real relay is running, and the tables keep the events of earlier tests. Thread-safe.
 *
 * <pre>{@code
 * orders.place(total);
 * outbox.relay();
 * assertEquals(1, orders.invoices().size());
 * }</pre>
 */
@Singleton
public final class TestOutbox {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(20);

    private final TransactionSynchronizationRegistry transactions;
    private final CommittedRows rows;
    private final EventCodec codec;
    private final ManualDelivery delivery;
    private final CurrentTest test;

    TestOutbox(
            @Any Instance<Object> beans,
            ChannelDeployment channels,
            Schema schema,
            TransactionSynchronizationRegistry transactions,
            CurrentTest test) {
        ConsumerRegistry consumers = channels.registry(beans);
        this.transactions = transactions;
        this.rows = new CommittedRows(schema);
        this.codec = new EventCodec(beans, consumers, ConfigProvider.getConfig(), JsonbPayloadSerializer::new);
        this.test = test;
        this.delivery = new ManualDelivery(consumers, beans.select(Parking.class)::get, true);
    }

    /**
     * Reads the events that the current transaction has fired, such as that of {@code @TestTransaction}.
     *
     * @param type an event class, or a sealed interface of event classes
     * @param <T> that class
     * @return the events as a consumer would read them, in the order of firing
     * @throws IllegalStateException outside a transaction
     */
    public <T> List<T> fired(Class<T> type) {
        if (transactions.getTransactionKey() == null) {
            throw new IllegalStateException(
                    "fired() reads the current transaction, and there is none. Add @TestTransaction, or call committed().");
        }
        return codec.decode(Capture.firedIn(transactions), type);
    }

    /**
     * Reads the committed events from the tables, whether published or not. Parked copies are left out.
     *
     * @param type an event class, or a sealed interface of event classes
     * @param <T> that class
     * @return the events as a consumer would read them, in the order in which they were stored
     */
    public <T> List<T> committed(Class<T> type) {
        return codec.decode(rows.eventsExceptOn(delivery.parkedChannels()), type);
    }

    /**
     * Reads the events that have failed permanently or used up their attempts, including those of earlier tests.
     *
     * @return the messages, in the order in which they were stored. A parked one has the channel {@code <channel>@<consumer>}
     */
    public List<OutboxMessage> quarantined() {
        return rows.quarantined();
    }

    /** {@linkplain #expectFailure Expects} consumers to fail, with any exception. */
    public void expectFailures() {
        expectFailure(Throwable.class);
    }

    /**
     * Expects a consumer to fail. Until the end of this test, such a failure no longer makes {@code relay} or {@code receive}
     * throw. The test fails if they find none.
     *
     * @param type the class of the consumer's exception or of one of its causes, or a superclass
     */
    public void expectFailure(Class<? extends Throwable> type) {
        test.expect(type);
    }

    /** {@linkplain #relay(Duration) Waits for the relay} for up to a minute. */
    public void relay() {
        relay(TIMEOUT);
    }

    /**
     * Waits until the relay has published all that is due, including what local consumers fire meanwhile. It does not wait for an event
     * that is scheduled, quarantined or in the delay before a retry.
     *
     * <p>Each event of this test must also have reached the application's consumers, even
     * behind a broker. A consumer's failure is thrown once, after the event has been parked or quarantined.
     *
     * @param timeout how long to wait
     * @throws AssertionError if events are still undelivered after that time, or with a consumer's exception as the cause
     * @throws IllegalStateException in a transaction
     */
    public void relay(Duration timeout) {
        requireNoTransaction("relay()");
        long start = System.nanoTime();
        awaitConsumers(timeout);
        awaitDueRows(start, timeout);
        // An event from before the test may have led to new ones, and a retry may have failed differently.
        awaitConsumers(timeout);
    }

    private void awaitConsumers(Duration timeout) {
        report(test.watch().await(timeout, /* needsEvent= */ false));
    }

    private void report(List<ConsumerFailure> failures) {
        List<ConsumerFailure> unexpected = new ArrayList<>(failures);
        unexpected.removeIf(failure -> test.accept(failure.cause()));
        ConsumerFailure.throwIfAny(
                unexpected,
                failure -> "\nIf the test expects that, call outbox.expectFailure("
                        + failure.cause().getClass().getSimpleName() + ".class) first.");
    }

    private void awaitDueRows(long start, Duration timeout) {
        for (List<String> busy = rows.busyChannels(); !busy.isEmpty(); busy = rows.busyChannels()) {
            if (System.nanoTime() - start > timeout.toNanos()
                    || Thread.currentThread().isInterrupted()) {
                throw new AssertionError("The channels " + busy + " still have events after " + timeout
                        + ". Look in the log for an unavailable broker, a pause or a slow consumer.");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /**
     * Serializes another service's event and {@linkplain #receive(OutboxMessage) delivers} it, with the aggregate id {@code test}.
     *
     * @param channel as {@code @Incoming} names it
     * @param event of a class that is {@code @Outboxed}, {@code @ConsumedEvent} or mapped in the configuration
     */
    public void receive(String channel, Object event) {
        receive(codec.encode(known(channel), event));
    }

    /**
     * {@linkplain #receive(OutboxMessage) Delivers} another service's JSON, as version 1 and with the aggregate id {@code test}.
     *
     * @param channel as {@code @Incoming} names it
     * @param type the event type
     * @param json the payload
     */
    public void receive(String channel, String type, String json) {
        receive(EventCodec.foreign(channel, type).json(json).build());
    }

    /**
     * Delivers a message once, under a new id, to the consumers of its channel, and returns when they have committed. It is
     * parked for a consumer that fails, as a broker's message would be.
     *
     * @param message with the channel as {@code @Incoming} names it
     * @throws AssertionError if a consumer has failed, with its exception as the cause
     * @throws IllegalArgumentException if the outbox calls no consumer of that channel
     * @throws IllegalStateException in a transaction
     */
    public void receive(OutboxMessage message) {
        requireNoTransaction("receive()");
        String channel = known(message.channel().orElse(""));
        Envelope event = EventCodec.withKey(EventCodec.envelope(message, Instant.now()));
        List<ConsumerFailure> failures = new ArrayList<>();
        ManualDelivery.FailureListener listener = (consumer, each) -> failures.add(
                new ConsumerFailure(channel, consumer, message.type(), RedactedException.original(each.cause())));
        // As in production, the consumer shares neither the caller's thread nor its request context.
        Optional<Throwable> failure = CompletableFuture.supplyAsync(
                        () -> delivery.received(channel, event, listener),
                        call -> new Thread(call, "outbox-test").start())
                .join();
        if (!failures.isEmpty()) {
            failures.forEach(each -> test.watch().failed(Call.idOf(event), each));
            awaitConsumers(TIMEOUT);
        } else if (failure.isPresent() && !test.accept(RedactedException.original(failure.get()))) {
            Throwable cause = RedactedException.original(failure.get());
            throw new AssertionError(
                    "A consumer of channel '" + channel + "' failed on an event of type '" + message.type() + "': "
                            + cause,
                    cause);
        }
    }

    private String known(String channel) {
        Set<String> channels = new TreeSet<>(codec.registry().channelNames());
        if (!channels.contains(channel)) {
            throw new IllegalArgumentException(
                    "Unknown channel '" + channel + "'. Channels with typed consumers: " + channels + ".");
        }
        return channel;
    }

    private void requireNoTransaction(String method) {
        if (transactions.getTransactionKey() != null) {
            throw new IllegalStateException(
                    method
                            + " was called in a transaction, but consumers see only what has committed. Remove @TestTransaction or @Transactional from the test.");
        }
    }
}
