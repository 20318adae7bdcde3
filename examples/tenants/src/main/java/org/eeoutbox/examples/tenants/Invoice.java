package org.eeoutbox.examples.tenants;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.util.UUID;
import org.hibernate.annotations.TenantId;

@Entity
public class Invoice {
    @Id
    public String id = UUID.randomUUID().toString();

    @TenantId
    public String tenant;

    public long orderId;
    public BigDecimal total = BigDecimal.ZERO;

    public static Invoice of(OrderPlaced order) {
        Invoice invoice = new Invoice();
        invoice.orderId = order.orderId();
        invoice.total = order.total();
        return invoice;
    }
}
