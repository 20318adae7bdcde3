package org.eeoutbox.examples.tenants;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.util.UUID;
import org.hibernate.annotations.TenantId;

/** An order that has yet to be billed. */
@Entity
public class Purchase {
    @Id
    public String id = UUID.randomUUID().toString();

    @TenantId
    public String tenant;

    public long orderId;
    public BigDecimal total = BigDecimal.ZERO;
}
