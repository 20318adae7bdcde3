package shop;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;

@Entity
public class Invoice {
    @Id
    public String orderId;

    @Column(precision = 12, scale = 2)
    public BigDecimal total;

    public boolean cancelled;

    void cancel() {
        cancelled = true;
    }

    static Invoice of(OrderPlaced order) {
        Invoice invoice = new Invoice();
        invoice.orderId = order.orderId().toString();
        invoice.total = order.total();
        return invoice;
    }
}
