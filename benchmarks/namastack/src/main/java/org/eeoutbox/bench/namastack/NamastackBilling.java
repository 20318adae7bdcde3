package org.eeoutbox.bench.namastack;

import io.namastack.outbox.handler.OutboxRecordMetadata;
import io.namastack.outbox.handler.OutboxTypedHandler;
import org.eeoutbox.bench.kit.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Inserts the same row as EE Outbox's consumer, either with auto-commit or in a transaction with an inbox. */
@Component
public class NamastackBilling implements OutboxTypedHandler<NamastackBilling.OrderPlaced> {

    /** What EE Outbox's inbox executes on PostgreSQL. It returns no row for a duplicate. */
    private static final String RECEIVE = """
            WITH fresh AS (
              INSERT INTO inbox (consumer, event_id) VALUES ('billing', ?) ON CONFLICT DO NOTHING RETURNING 1)
            INSERT INTO inbox_sequence AS s (consumer, source, aggregatetype, aggregateid, last_sequence, seen_on)
            SELECT 'billing', '/outbox', 'order', ?, ?, CAST(statement_timestamp() AT TIME ZONE 'UTC' AS date) FROM fresh
            ON CONFLICT (consumer, source, aggregatetype, aggregateid) DO UPDATE SET sequence_before = s.last_sequence,
              last_sequence = GREATEST(s.last_sequence, EXCLUDED.last_sequence), seen_on = EXCLUDED.seen_on
            RETURNING sequence_before""";

    private final JdbcTemplate database;
    private final TransactionTemplate transactions;

    private volatile boolean withInbox;

    /**
     * The event of every backlog.
     *
     * @param id its key in the inbox
     * @param change its number within the aggregate, from 1 in each backlog
     * @param order about 1 KB as JSON
     * @param orderId the aggregate, and the record's key
     */
    public record OrderPlaced(String id, int change, Order order, String orderId) {}

    NamastackBilling(JdbcTemplate database, TransactionTemplate transactions) {
        this.database = database;
        this.transactions = transactions;
    }

    /** Reads whether the benchmark wants an inbox for the next backlog. */
    void readSetting() {
        withInbox =
                Boolean.TRUE.equals(database.queryForObject("SELECT with_inbox FROM handler_setting", Boolean.class));
    }

    @Override
    public void handle(OrderPlaced event, OutboxRecordMetadata metadata) {
        if (!withInbox) {
            bill(event);
            return;
        }
        transactions.executeWithoutResult(status -> {
            boolean duplicate = database.queryForList(RECEIVE, Long.class, event.id(), event.orderId(), event.change())
                    .isEmpty();
            if (!duplicate) {
                bill(event);
            }
        });
    }

    private void bill(OrderPlaced event) {
        database.update(
                "INSERT INTO effect (order_id, change, total) VALUES (?, ?, ?)",
                event.orderId(),
                event.change(),
                event.order().total());
    }
}
