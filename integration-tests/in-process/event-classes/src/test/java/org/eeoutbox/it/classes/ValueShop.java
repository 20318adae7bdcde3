package org.eeoutbox.it.classes;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.OptBoolean;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.spi.Upcaster;

/** The application of {@link SentValuesContract}. A class whose name ends in Before or Later stands for another release of its event. */
public final class ValueShop {
    static final List<Object> RECEIVED = new CopyOnWriteArrayList<>();

    private ValueShop() {}

    @Outboxed(aggregate = "order", type = "charged", channel = "shop")
    public record ChargedBefore(@AggregateId String id, BigDecimal amount) {}

    @Outboxed(aggregate = "order", type = "charged", channel = "shop")
    public record Charged(@AggregateId String id, BigDecimal total) {}

    @Outboxed(aggregate = "order", type = "secret", channel = "shop")
    public record SecretBefore(
            @AggregateId String id, @Sensitive String diabetes, String remark) {}

    @Outboxed(aggregate = "order", type = "secret", channel = "shop")
    public record Secret(@AggregateId String id, @Sensitive String diagnosis, String remark) {}

    @Outboxed(aggregate = "order", type = "priced", channel = "shop")
    public record PricedBefore(@AggregateId String id, BigDecimal amount, String coupon) {}

    @Outboxed(aggregate = "order", type = "priced", version = 2, channel = "shop")
    public record Priced(@AggregateId String id, BigDecimal total, String voucher) {}

    @Outboxed(aggregate = "order", type = "noted", channel = "shop")
    public record NotedBefore(@AggregateId String id) {}

    @Outboxed(aggregate = "order", type = "noted", channel = "shop")
    public record Noted(@AggregateId String id, String note) {}

    @Outboxed(aggregate = "order", type = "noted", channel = "shop")
    public record NotedLater(@AggregateId String id, String note, String later) {}

    @Outboxed(aggregate = "order", type = "counted", channel = "shop")
    public record Counted(@AggregateId String id, int count) {}

    @ConsumedEvent(type = "viewed")
    public record View(String id, long amountCents, String note) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Outboxed(aggregate = "order", type = "counted", channel = "shop")
    public record CountedBefore(@AggregateId String id, Integer count) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Outboxed(aggregate = "order", type = "viewed", channel = "shop")
    public record Viewed(@AggregateId String id, Long amountCents) {}

    public record Contact(String phone) {}

    /** Its consumer, {@link Customer}, was released first with a phone of its own. */
    @Outboxed(aggregate = "customer", type = "customer", channel = "shop")
    public record CustomerBefore(@AggregateId String id, Contact employer, Contact data) {}

    @Outboxed(aggregate = "customer", type = "customer", channel = "shop")
    public record Prospect(@AggregateId String key, Contact data) {}

    @Outboxed(aggregate = "customer", type = "customer", channel = "shop")
    public record Visitor(@AggregateId String key) {}

    @ConsumedEvent(type = "customer")
    public record Customer(String id, String phone) {}

    @ConsumedEvent(type = "pinged")
    public record Ping() {}

    @ConsumedEvent(type = "wrapped")
    public record Wrapped(String id, Contact gift, Boolean active, Boolean isPaid, Contact bonus, Boolean isBonus) {}

    @ConsumedEvent(type = "dated")
    public record Dated(
            @JsonbDateFormat("dd.MM.yyyy") @JsonFormat(pattern = "dd.MM.yyyy")
            LocalDate day,

            @JsonbDateFormat("dd.MM.yyyy HH:mm") @JsonFormat(pattern = "dd.MM.yyyy HH:mm")
            Date time,

            @JsonbDateFormat(value = "d MMMM uuuu", locale = "de") @JsonFormat(pattern = "d MMMM uuuu", locale = "de")
            LocalDate named,

            @JsonFormat(pattern = "dd.MM.yyyy") List<Date> days,
            @JsonFormat(pattern = "dd.MM.yyyy hh'h'mm") Date clock,

            @JsonFormat(pattern = "dd.MM.yyyy", lenient = OptBoolean.TRUE)
            Date lenient) {}

    @Outboxed(aggregate = "order", type = "tagged", channel = "shop")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static class Tagged {
        @AggregateId
        public String id = "1";

        private List<String> tags = List.of();

        static Tagged withNull() {
            Tagged event = new Tagged();
            event.tags = null;
            return event;
        }

        public List<String> getTags() {
            return tags;
        }

        public void setTags(List<String> given) {
            tags = List.copyOf(given);
        }
    }

    @ConsumedEvent(type = "refunded")
    public record Refund(String id, long cents) {
        public Refund {
            if (cents < 0) {
                throw new IllegalArgumentException("Negative: " + cents);
            }
        }
    }

    @Outboxed(aggregate = "order", type = "set", channel = "shop")
    public static class Settings {
        @AggregateId
        public String id;

        public Boolean newsletter = true;
        public List<Option> parts;

        @JsonInclude(JsonInclude.Include.NON_NULL)
        private List<String> tags;

        public List<String> getTags() {
            return tags;
        }

        /** Must not be given the null of a field without an initial value. */
        public void setTags(List<String> given) {
            tags = List.copyOf(given);
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public static class Option {
        public String level = "basic";
    }

    public static class Payment {
        public BigDecimal amount = BigDecimal.TEN;
    }

    public static class CardPayment extends Payment {
        public BigDecimal fee = new BigDecimal("0.30");
    }

    @Outboxed(aggregate = "order", type = "paid", channel = "shop")
    public record Paid(@AggregateId String id, Payment payment) {}

    @Outboxed(aggregate = "order", type = "shipped", channel = "shop")
    public record Shipped(@AggregateId String id, Date at, List<Date> steps, String text) {}

    @Entity
    public static class Account {
        @Id
        public long id;

        public String passwordHash = "secret";
    }

    @Outboxed(aggregate = "order", type = "untyped", channel = "shop")
    public record Untyped(
            @AggregateId String id,
            Object content,
            @JsonbTransient Account hidden) {}

    /** Leaves the old name in the payload, and does not set the new name of a null. */
    @ApplicationScoped
    public static class RenameAmount implements Upcaster {
        @Override
        public String type() {
            return "priced";
        }

        @Override
        public int fromVersion() {
            return 1;
        }

        @Override
        public JsonObject upcast(JsonObject old) {
            return Json.createObjectBuilder(old).add("total", old.get("amount")).build();
        }
    }

    @ApplicationScoped
    public static class Consumer {
        @Inject
        Event<Object> events;

        @Incoming("shop")
        public void on(Charged event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Secret event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Priced event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Noted event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Counted event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(View event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Refund event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Settings event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Paid event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Shipped event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Customer event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Ping event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Wrapped event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Dated event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void on(Tagged event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void onTree(@ConsumedEvent(type = "tree") Map<String, Object> event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void onText(@ConsumedEvent(type = "text") String event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void onAny(@ConsumedEvent(type = "any", version = 0) View event) {
            RECEIVED.add(event);
        }

        @Incoming("shop")
        public void onRenamed(@ConsumedEvent(type = "renamed") Priced event) {
            RECEIVED.add(event);
        }
    }
}
