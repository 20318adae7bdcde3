package org.eeoutbox.tests.existing.events;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;

/** An immutable event whose JSON names differ from its fields. */
@Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
public final class OrderPlaced {
    @AggregateId
    private final String number;

    private final long amount;

    @Sensitive
    private final String iban;

    @JsonCreator
    public OrderPlaced(
            @JsonProperty("number") String number,
            @JsonProperty("amount_cents") long amount,
            @JsonProperty("iban") String iban) {
        this.number = number;
        this.amount = amount;
        this.iban = iban;
    }

    public String getNumber() {
        return number;
    }

    @JsonProperty("amount_cents")
    public long getAmount() {
        return amount;
    }

    public String getIban() {
        return iban;
    }
}
