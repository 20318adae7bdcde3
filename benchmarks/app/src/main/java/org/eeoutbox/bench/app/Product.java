package org.eeoutbox.bench.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What an order transaction reads and leaves unchanged. */
@Entity
@Table(name = "product")
@NullMarked
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class Product {

    @Id
    private int id;

    private @Nullable String name;
    private BigDecimal price = BigDecimal.ZERO;

    /** For the provider. */
    protected Product() {}

    BigDecimal price() {
        return price;
    }
}
