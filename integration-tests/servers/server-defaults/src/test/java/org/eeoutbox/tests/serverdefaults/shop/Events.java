package org.eeoutbox.tests.serverdefaults.shop;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** One event for each channel. The number counts a channel's events from 1. */
public final class Events {
    private Events() {}

    @Outboxed(aggregate = "shop", type = "orders", channel = "orders")
    public record Orders(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "reprocessed", channel = "reprocessed")
    public record Reprocessed(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "purchases", channel = "purchases")
    public record Purchases(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "collections", channel = "collections")
    public record Collections(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "lazy", channel = "lazy")
    public record Lazy(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "removals", channel = "removals")
    public record Removals(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "inheritance", channel = "inheritance")
    public record Inheritance(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "versions", channel = "versions")
    public record Versions(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "increments", channel = "increments")
    public record Increments(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "locks", channel = "locks")
    public record Locks(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "optimistic", channel = "optimistic")
    public record Optimistic(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "slow-call", channel = "slow-call")
    public record SlowCall(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "flushes", channel = "flushes")
    public record Flushes(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "listeners", channel = "listeners")
    public record Listeners(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "in-progress", channel = "in-progress")
    public record InProgress(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "before-completion", channel = "before-completion")
    public record BeforeCompletion(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "after-success", channel = "after-success")
    public record AfterSuccess(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "after-completion", channel = "after-completion")
    public record AfterCompletion(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "after-failure", channel = "after-failure")
    public record AfterFailure(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "transaction-scoped", channel = "transaction-scoped")
    public record InTransaction(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "request-scoped", channel = "request-scoped")
    public record InRequest(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "jdbc", channel = "jdbc")
    public record Jdbc(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "bulk", channel = "bulk")
    public record Bulk(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "no-result", channel = "no-result")
    public record NoResult(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "stateless", channel = "stateless")
    public record ForStateless(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "calls-stateless", channel = "calls-stateless")
    public record CallsStateless(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "singleton", channel = "singleton")
    public record ForSingleton(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "read-singleton", channel = "read-singleton")
    public record ForReadSingleton(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "calls-singleton", channel = "calls-singleton")
    public record CallsSingleton(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "forwards", channel = "forwards")
    public record Forwards(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "forwarded", channel = "forwarded")
    public record Forwarded(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "json-node", channel = "json-node")
    public record WithJsonNode(@AggregateId String key, int number, JsonNode payload) {
        public WithJsonNode(String key, int number) {
            this(key, number, JsonNodeFactory.instance.objectNode().put("total", 42));
        }
    }

    @Outboxed(aggregate = "shop", type = "propagated", channel = "propagated")
    public record Propagated(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "duplicates", channel = "duplicates")
    public record Duplicates(@AggregateId String key, int number) {}

    @Outboxed(aggregate = "shop", type = "conflicts", channel = "conflicts")
    public record Conflicts(@AggregateId String key, int number) {}
}
