package org.eeoutbox.bench.modulith;

import org.eeoutbox.bench.kit.Order;
import org.jspecify.annotations.NullMarked;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.stereotype.Component;

/** The listener of {@code bin/bench consumers}. It inserts the same row as EE Outbox's consumer. */
@Component
@Profile(Billing.PROFILE)
@NullMarked
public class Billing {

    static final String PROFILE = "modulith-listener";

    private final JdbcTemplate database;

    /**
     * The event of every backlog.
     *
     * @param change its number within the aggregate, from 1 in each backlog
     * @param order about 1 KB as JSON
     * @param orderId the aggregate
     */
    public record OrderPlaced(int change, Order order, String orderId) {}

    Billing(JdbcTemplate database) {
        this.database = database;
    }

    /**
     * Runs asynchronously, in its own transaction.
     *
     * @param event from the publication registry
     */
    @ApplicationModuleListener
    public void on(OrderPlaced event) {
        database.update(
                "INSERT INTO effect (order_id, change, total) VALUES (?, ?, ?)",
                event.orderId(),
                event.change(),
                event.order().total());
    }
}
