package shop;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.util.UUID;

@Entity
public class Invoice {
    @Id
    public String id = UUID.randomUUID().toString();

    public String orderId;

    @Column(precision = 12, scale = 2)
    public BigDecimal total;

    static Invoice of(OrderPlaced order) {
        Invoice invoice = new Invoice();
        invoice.orderId = order.orderId();
        invoice.total = order.total();
        return invoice;
    }
}
