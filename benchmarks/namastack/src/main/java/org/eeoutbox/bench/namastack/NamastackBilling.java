package org.eeoutbox.bench.namastack;

import io.namastack.outbox.handler.OutboxRecordMetadata;
import io.namastack.outbox.handler.OutboxTypedHandler;
import org.eeoutbox.bench.kit.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Inserts the same row as EE Outbox's consumer, in a transaction of its own. */
@Component
public class NamastackBilling implements OutboxTypedHandler<NamastackBilling.OrderPlaced> {

    private final JdbcTemplate database;

    /**
     * The event of every backlog.
     *
     * @param change its number within the aggregate, from 1 in each backlog
     * @param order about 1 KB as JSON
     * @param orderId the aggregate, and the record's key
     */
    public record OrderPlaced(int change, Order order, String orderId) {}

    NamastackBilling(JdbcTemplate database) {
        this.database = database;
    }

    @Override
    public void handle(OrderPlaced event, OutboxRecordMetadata metadata) {
        database.update(
                "INSERT INTO effect (order_id, change, total) VALUES (?, ?, ?)",
                event.orderId(),
                event.change(),
                event.order().total());
    }
}
