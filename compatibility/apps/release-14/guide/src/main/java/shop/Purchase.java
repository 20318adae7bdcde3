package shop;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;

@Entity
public class Purchase {
    @Id
    public String id;

    @Column(precision = 12, scale = 2)
    public BigDecimal total;

    public boolean cancelled;

    void cancel() {
        cancelled = true;
    }
}
