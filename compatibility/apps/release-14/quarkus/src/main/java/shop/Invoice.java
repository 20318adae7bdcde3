package shop;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.math.BigDecimal;

@Entity
public class Invoice {
    @Id
    @GeneratedValue
    public long id;

    @Column(precision = 12, scale = 2)
    public BigDecimal total = BigDecimal.ZERO;

    static Invoice of(OrderPlaced order) {
        Invoice invoice = new Invoice();
        invoice.total = order.total();
        return invoice;
    }
}
