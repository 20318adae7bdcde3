package org.eeoutbox.tests.tenants.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.util.UUID;

@Entity
@Table(name = "invoice")
public class PlainInvoice {
    @Id
    public String id = UUID.randomUUID().toString();

    public long orderId;
    public BigDecimal total;
}
