package org.eeoutbox.testing.junit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.spi.Upcaster;

/** One application as it was released, and the ways in which a developer may change it. */
public final class Releases {
    private Releases() {}

    public static final class First {
        @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
        public record Placed(@AggregateId String id, BigDecimal total) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            @Idempotent("billing")
            public void on(First.Placed event) {}
        }
    }

    public static final class RenamedField {
        @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
        public record Placed(@AggregateId String id, long amount) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            @Idempotent("billing")
            public void on(RenamedField.Placed event) {}
        }
    }

    public static final class Truncating {
        @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
        public record Placed(@AggregateId String id, long total) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            @Idempotent("billing")
            public void on(Truncating.Placed event) {}
        }
    }

    public static final class AddedField {
        @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
        public record Placed(@AggregateId String id, BigDecimal total, String note) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            @Idempotent("billing")
            public void on(AddedField.Placed event) {}
        }
    }

    public static final class Second {
        @Outboxed(aggregate = "order", type = "order.placed", channel = "orders", version = 2)
        public record Placed(@AggregateId String id, BigDecimal amount) {}

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            @Idempotent("billing")
            public void on(Second.Placed event) {}
        }
    }

    @ApplicationScoped
    public static class IdleUpcaster implements Upcaster {
        @Override
        public String type() {
            return "order.placed";
        }

        @Override
        public int fromVersion() {
            return 1;
        }

        @Override
        public JsonObject upcast(JsonObject old) {
            return old;
        }
    }

    @ApplicationScoped
    public static class RenameTotal extends IdleUpcaster {
        @Override
        public JsonObject upcast(JsonObject old) {
            return Json.createObjectBuilder(old)
                    .remove("total")
                    .add("amount", old.get("total"))
                    .build();
        }
    }

    public static final class WithCurrency {
        @Outboxed(aggregate = "order", type = "order.placed", channel = "orders", version = 2)
        public record Placed(@AggregateId String id, BigDecimal total, String currency, int items, String note) {
            public String getLabel() {
                return "Order " + id;
            }
        }

        @ApplicationScoped
        public static class Billing {
            @Incoming("orders")
            @Idempotent("billing")
            public void on(WithCurrency.Placed event) {}
        }
    }

    @ApplicationScoped
    public static class AddCurrency extends IdleUpcaster {
        @Override
        public JsonObject upcast(JsonObject old) {
            return Json.createObjectBuilder(old)
                    .add("currency", "EUR")
                    .add("items", 0)
                    .addNull("note")
                    .build();
        }
    }

    @ApplicationScoped
    public static class Invoicing {
        @Incoming("orders")
        @Idempotent("invoicing")
        public void on(First.Placed event) {}
    }

    /** Its name precedes "billing", and so becomes that of the derived group. */
    @ApplicationScoped
    public static class Audit {
        @Incoming("orders")
        @Idempotent("audit")
        public void on(First.Placed event) {}
    }

    @ApplicationScoped
    public static class Reports {
        @ConsumedEvent(type = "order.placed", version = 0)
        public record AnyVersion(BigDecimal total) {}

        @ConsumedEvent(type = "order.placed", version = 1)
        public record FirstVersion(String id) {}

        @ConsumedEvent(type = "order.placed", version = 2)
        public record SecondVersion(BigDecimal amount) {}

        @Incoming("orders")
        @Idempotent("unversioned")
        public void any(AnyVersion event) {}

        @Incoming("orders")
        @Idempotent("behind")
        public void first(FirstVersion event) {}

        @Incoming("orders")
        @Idempotent("totals")
        public void second(SecondVersion event) {}
    }

    /** Other services' events, a sealed family, and a method that the outbox does not call. */
    public static final class Wider {
        public record Line(String item, int count) {}

        @ConsumedEvent(type = "cart.filled")
        public record Filled(String id, List<Line> lines) {
            public String getTrace() {
                return UUID.randomUUID().toString();
            }
        }

        @Outboxed(aggregate = "card", type = "card.changed", channel = "cards")
        public sealed interface Card {
            @AggregateId
            String id();

            record Barred(String id, String reason) implements Card {}

            record Issued(String id) implements Card {}
        }

        @ApplicationScoped
        public static class Stock {
            @Incoming("payments")
            @Idempotent("stock")
            public void on(Filled event) {}

            @Incoming("cards")
            public void on(Card event) {}

            @Idempotent("webhooks")
            public void call(@EventId String id) {}
        }
    }
}
