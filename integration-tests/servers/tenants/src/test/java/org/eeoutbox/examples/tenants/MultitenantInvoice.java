package org.eeoutbox.examples.tenants;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.util.UUID;
import org.eclipse.persistence.annotations.Multitenant;
import org.eclipse.persistence.annotations.TenantDiscriminatorColumn;

@Entity
@Table(name = "invoice")
@Multitenant
@TenantDiscriminatorColumn(name = "tenant", length = 64)
public class MultitenantInvoice {
    @Id
    public String id = UUID.randomUUID().toString();

    public long orderId;
    public BigDecimal total = BigDecimal.ZERO;
}
