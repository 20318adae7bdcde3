package org.eeoutbox.it.classes;

import java.math.BigDecimal;
import java.util.List;
import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Data;
import lombok.Getter;
import lombok.NoArgsConstructor;
import lombok.Singular;
import lombok.Value;
import lombok.experimental.Accessors;
import lombok.extern.jackson.Jacksonized;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** The usual ways to write an event with Lombok. */
@SuppressWarnings("StringConcatToTextBlock") // That check crashes on the annotations that Lombok generates.
public final class LombokEvents {

    private LombokEvents() {}

    @Outboxed(aggregate = "order", type = "lombok.bean", channel = "orders")
    @Data
    @NoArgsConstructor
    @AllArgsConstructor
    public static class Bean {
        @AggregateId
        private String orderId;

        private BigDecimal total;
    }

    @Outboxed(aggregate = "order", type = "lombok.fluent", channel = "orders")
    @Data
    @Accessors(fluent = true)
    public static class Fluent {
        @AggregateId
        private String orderId;

        private BigDecimal total;
    }

    @Outboxed(aggregate = "order", type = "lombok.built", channel = "orders")
    @Value
    @Builder
    @Jacksonized
    public static class Built {
        @AggregateId
        String orderId;

        @Singular
        List<String> items;
    }

    @Outboxed(aggregate = "order", type = "lombok.fluent-built", channel = "orders")
    @Value
    @Builder
    @Jacksonized
    @Accessors(fluent = true)
    public static class FluentBuilt {
        @AggregateId
        String orderId;

        BigDecimal total;
    }

    @Outboxed(aggregate = "order", type = "lombok.value", channel = "orders")
    @Value
    public static class WithoutCreator {
        @AggregateId
        String orderId;

        BigDecimal total;
    }

    /** The deployment does not know this subclass. */
    @Getter
    @Accessors(fluent = true)
    public static class Mixed extends Bean {
        private final int discount = 5;
    }

    /** Only its values show that the flag is neither written nor restored. */
    @Outboxed(aggregate = "order", type = "lombok.partial", channel = "orders")
    @NoArgsConstructor
    @AllArgsConstructor
    public static class Partial {
        @AggregateId
        @Getter
        private String orderId;

        boolean urgent;
    }
}
