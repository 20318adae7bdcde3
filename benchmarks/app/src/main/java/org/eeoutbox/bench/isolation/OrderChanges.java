package org.eeoutbox.bench.isolation;

import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** One event class for each channel. */
public final class OrderChanges {

    /** An event of the channel {@code park1}. */
    @Outboxed(aggregate = "order", type = "order.park1", channel = "park1")
    public record OnPark1(@AggregateId String order, int change) {}

    /** An event of the channel {@code park2}. */
    @Outboxed(aggregate = "order", type = "order.park2", channel = "park2")
    public record OnPark2(@AggregateId String order, int change) {}

    /** An event of the channel {@code park3}. */
    @Outboxed(aggregate = "order", type = "order.park3", channel = "park3")
    public record OnPark3(@AggregateId String order, int change) {}

    /** An event of the channel {@code park4}. */
    @Outboxed(aggregate = "order", type = "order.park4", channel = "park4")
    public record OnPark4(@AggregateId String order, int change) {}

    /** An event of the channel {@code retry1}. */
    @Outboxed(aggregate = "order", type = "order.retry1", channel = "retry1")
    public record OnRetry1(@AggregateId String order, int change) {}

    /** An event of the channel {@code retry2}. */
    @Outboxed(aggregate = "order", type = "order.retry2", channel = "retry2")
    public record OnRetry2(@AggregateId String order, int change) {}

    /** An event of the channel {@code retry3}. */
    @Outboxed(aggregate = "order", type = "order.retry3", channel = "retry3")
    public record OnRetry3(@AggregateId String order, int change) {}

    /** An event of the channel {@code retry4}. */
    @Outboxed(aggregate = "order", type = "order.retry4", channel = "retry4")
    public record OnRetry4(@AggregateId String order, int change) {}

    /** An event of the channel {@code kafka}. */
    @Outboxed(aggregate = "order", type = "order.kafka", channel = "kafka")
    public record OnKafka(@AggregateId String order, int change) {}

    /** An event of the channel {@code batched}. */
    @Outboxed(aggregate = "order", type = "order.batched", channel = "batched")
    public record OnBatched(@AggregateId String order, int change) {}

    /** An event of the channel {@code failing}. */
    @Outboxed(aggregate = "order", type = "order.failing", channel = "failing")
    public record OnFailing(@AggregateId String order, int change) {}

    /** An event of the channel {@code hanging}. */
    @Outboxed(aggregate = "order", type = "order.hanging", channel = "hanging")
    public record OnHanging(@AggregateId String order, int change) {}

    /** An event of the channel {@code poisoned}. */
    @Outboxed(aggregate = "order", type = "order.poisoned", channel = "poisoned")
    public record OnPoisoned(@AggregateId String order, int change) {}

    /** An event of the channel {@code slow}. */
    @Outboxed(aggregate = "order", type = "order.slow", channel = "slow")
    public record OnSlow(@AggregateId String order, int change) {}

    /** An event of the channel {@code outage}. */
    @Outboxed(aggregate = "order", type = "order.outage", channel = "outage")
    public record OnOutage(@AggregateId String order, int change) {}

    private OrderChanges() {}

    static Object of(String channel, String order, int change) {
        return switch (channel) {
            case "park1" -> new OnPark1(order, change);
            case "park2" -> new OnPark2(order, change);
            case "park3" -> new OnPark3(order, change);
            case "park4" -> new OnPark4(order, change);
            case "retry1" -> new OnRetry1(order, change);
            case "retry2" -> new OnRetry2(order, change);
            case "retry3" -> new OnRetry3(order, change);
            case "retry4" -> new OnRetry4(order, change);
            case "kafka" -> new OnKafka(order, change);
            case "batched" -> new OnBatched(order, change);
            case "failing" -> new OnFailing(order, change);
            case "hanging" -> new OnHanging(order, change);
            case "poisoned" -> new OnPoisoned(order, change);
            case "slow" -> new OnSlow(order, change);
            case "outage" -> new OnOutage(order, change);
            default -> throw new IllegalArgumentException("No such channel: " + channel);
        };
    }
}
