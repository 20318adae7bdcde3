package org.eeoutbox.jpa.inbox;

import jakarta.persistence.PersistenceException;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.dialect.InboxDialect;
import org.eeoutbox.jpa.dialect.InboxDialect.SequenceKey;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;

/**
 * What one consumer has done, on the connection of the transaction in which it does it. A key that another transaction
 * is about to commit is waited for.
 */
final class InboxTable {

    private static final String LAST = "SELECT last_sequence FROM outbox_inbox_sequence" + SequenceKey.WHERE;

    private final CallerSql sql;
    private final InboxDialect dialect;
    private final String consumer;
    private String lastKey;

    InboxTable(TransactionSql sql, Schema schema, String consumer) {
        this.sql = schema.inboxContext().through(sql);
        this.dialect = schema.dialect();
        this.consumer = consumer;
    }

    /** Takes note of a delivery without a look at its order. */
    Arrival receive(ReceivedEvent event) {
        lastKey = event.id();
        return write(() -> dialect.receive(sql, consumer, event.id())) ? Arrival.IN_ORDER : Arrival.UNORDERED_DUPLICATE;
    }

    /** Takes note of a delivery and of its number; the aggregate's row stays locked until the transaction ends. */
    Arrival receive(ReceivedEvent event, Position position) {
        lastKey = event.id();
        InboxDialect.Receipt receipt =
                write(() -> dialect.receiveAndAdvance(sql, event.id(), key(position), position.sequence()));
        return receipt.isNew() ? Arrival.ofNew(position, receipt.before()) : known(position);
    }

    /** The key of the last {@code receive}, which is the one that has decided whether an event is new. */
    String lastKey() {
        return lastKey;
    }

    /** Whether the transaction still has a key that it has stored. If not, it must roll back. */
    boolean stillHas(String key) {
        return dialect.stillHas(sql, consumer, key);
    }

    /** Lets those behind an event that has failed wait for it, also if it is the first of its aggregate that has come. */
    void miss(Position position) {
        if (position.previousSequence().isPresent() && last(position).isEmpty()) {
            advance(position, position.previousSequence().getAsLong());
        }
    }

    /** An event was rejected: its aggregate is not to be forgotten while others wait for the missing one. */
    void keep(Position position) {
        advance(position, 0);
    }

    /** A new row would make the aggregate's next event look like a gap. */
    void lockIfKnown(Position position) {
        if (last(position).isPresent()) {
            keep(position);
        }
    }

    /** Raises the aggregate's sequence to at least this one, and returns the latest committed value before. */
    OptionalLong advance(Position position, long sequence) {
        return write(() -> dialect.advance(sql, key(position), sequence));
    }

    private Arrival known(Position position) {
        return Arrival.ofKnown(position, last(position));
    }

    OptionalLong last(Position position) {
        return sql.number(LAST, key(position).parameters());
    }

    private SequenceKey key(Position position) {
        return new SequenceKey(consumer, position.source(), position.aggregateType(), position.aggregateId());
    }

    private <T> T write(Supplier<T> statement) {
        try {
            return statement.get();
        } catch (PersistenceException e) {
            if (DatabaseErrors.advisesRetry(e)) {
                throw new OutboxStoreException(
                        "A deadlock or other lock conflict rolled back the transaction of the consumer '" + consumer
                                + "'; the event has had no effect. Retry the delivery.",
                        e);
            }
            throw e;
        }
    }
}
