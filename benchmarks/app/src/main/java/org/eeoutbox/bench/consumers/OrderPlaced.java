package org.eeoutbox.bench.consumers;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.bench.kit.Order;

/**
 * The event of every backlog.
 *
 * @param change its number within the aggregate, from 1 in each backlog
 * @param order about 1 KB as JSON
 * @param orderId the aggregate
 */
@Outboxed(aggregate = "order", type = "order.placed")
public record OrderPlaced(
        int change, Order order, @AggregateId String orderId) {}
