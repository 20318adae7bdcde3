package org.eeoutbox.jpa.inbox;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.lang.reflect.Type;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.internal.payload.JsonText;
import org.eeoutbox.internal.payload.ValueShape;
import org.eeoutbox.jpa.capture.FiredTypes;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.inbox.batch.BatchTransactions;
import org.eeoutbox.jpa.inbox.transaction.ThreadTransaction;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;
import org.eeoutbox.jpa.inbox.transport.TransportMetadata;
import org.eeoutbox.jpa.payload.JsonbPayloadReader;
import org.eeoutbox.jpa.wiring.stores.CurrentStore;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives the delivery engine access to the inbox's message readers, order check, transactions and counters. */
@NullMarked
@Dependent
public class InboxConsumerSupport implements ConsumerSupport {

    private final TransactionalInbox inbox;
    private final Deliveries deliveries;
    private final ThreadTransaction transaction;
    private final BatchTransactions batches;
    private final FiredTypes fired;
    private final CurrentStore stores;
    private final JsonbPayloadReader reader = JsonbPayloadSerializer.reader();
    private final ClassLoader application = ApplicationLoader.of(InboxConsumerSupport.class);
    private volatile Optional<Integer> isolationLevel = Optional.empty();

    @Inject
    InboxConsumerSupport(
            TransactionalInbox inbox,
            Deliveries deliveries,
            ThreadTransaction transaction,
            BatchTransactions batches,
            FiredTypes fired,
            CurrentStore stores) {
        this.batches = batches;
        this.fired = fired;
        this.stores = stores;
        this.transaction = transaction;
        this.inbox = inbox;
        this.deliveries = deliveries;
    }

    @Override
    public Envelope read(Object message) {
        return IncomingMessage.of(message).envelope(application);
    }

    @Override
    public Object fromJson(byte[] payload, Type type) {
        return reader.read(JsonText.of(payload), type);
    }

    @Override
    public List<String> readProblems(Type type, boolean writtenByJsonb, Config config) {
        return reader.readProblems(type, writtenByJsonb, config);
    }

    @Override
    public ValueShape shapeOf(Type type) {
        return reader.shapeOf(type);
    }

    @Override
    public void skip(EventMetadata event, String channel, String consumer) {
        EventAttributes.read(event)
                .ifPresent(received ->
                        inboxAfterRelease().skip(received, event, consumer, inbox.scope(consumer, channel)));
    }

    @Override
    public boolean checksOrder(EventMetadata event, String consumer) {
        return !inbox.ignoresOrder(consumer)
                && EventAttributes.read(event).flatMap(ReceivedEvent::position).isPresent();
    }

    @Override
    public boolean rejectsGaps(String consumer) {
        return inbox.rejectsGaps(consumer);
    }

    @Override
    public boolean hasProcessed(EventMetadata event, String channel, String consumer) {
        return identify(event)
                .filter(received ->
                        inboxAfterRelease().hasProcessed(received, event, consumer, inbox.scope(consumer, channel)))
                .isPresent();
    }

    @Override
    public void expect(EventMetadata event, String channel, String consumer) {
        note(event, channel, consumer, ScopedInbox::miss);
    }

    @Override
    public void drop(EventMetadata event, String channel, String consumer) {
        note(event, channel, consumer, (table, position) -> table.advance(position, position.sequence()));
    }

    private void note(
            EventMetadata event,
            String channel,
            String consumer,
            BiConsumer<ScopedInbox, ReceivedEvent.Position> what) {
        identify(event)
                .ifPresent(received ->
                        inboxAfterRelease().note(received, event, consumer, inbox.scope(consumer, channel), what));
    }

    /** Reads the identity under which the inbox stores an event. Empty if the event's id is missing or invalid. */
    private static Optional<ReceivedEvent> identify(EventMetadata event) {
        try {
            return EventAttributes.read(event);
        } catch (OutboxMessageException invalidId) {
            return Optional.empty();
        }
    }

    @Override
    public void failed(String consumer) {
        deliveries.add(consumer, InboxCounts.Kind.FAILED);
    }

    @Override
    public boolean resetTransaction() {
        return transaction.reset();
    }

    @Override
    public void releaseConnections() {
        transaction.releaseConnections();
    }

    /** The inbox, for an operation that begins a transaction. */
    private TransactionalInbox inboxAfterRelease() {
        releaseConnections();
        return inbox;
    }

    @Override
    public void extendTransactions(Duration timeout) {
        transaction.extend(timeout);
    }

    @Override
    public @Nullable Object inTransaction(Callable<@Nullable Object> call) throws Exception {
        return transaction.require(call);
    }

    @Override
    public boolean share(Predicate<SharedTransaction> batch) {
        releaseConnections();
        return batches.run(batch);
    }

    @Override
    public DatabaseError classify(SQLException error) {
        return DatabaseErrors.classify(error);
    }

    @Override
    public Envelope unwrap(Envelope event) {
        return TransportMetadata.unwrap(event);
    }

    @Override
    public boolean hasFired(String channel, OutboxMessage message) {
        return fired.contains(channel, message);
    }

    @Override
    public boolean isDatabaseAvailable() {
        return stores.isAvailable();
    }

    @Override
    public void holdConnection(BooleanSupplier stillWanted, Runnable action) {
        stores.holdDefaultConnection(stillWanted, action);
    }

    @Override
    public boolean canTenantConnect() {
        return inboxAfterRelease().canConnect();
    }

    @Override
    public boolean isReadCommitted() {
        if (isolationLevel.isEmpty()) {
            isolationLevel = inboxAfterRelease().isolationLevel();
        }
        return isolationLevel.equals(Optional.of(Connection.TRANSACTION_READ_COMMITTED));
    }
}
