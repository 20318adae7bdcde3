package org.eeoutbox.bench.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One product of a {@link Purchase}. */
@Entity
@Table(name = "purchase_line")
@NullMarked
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class PurchaseLine {

    @Id
    private @Nullable UUID id;

    @ManyToOne
    private @Nullable Purchase purchase;

    @ManyToOne
    private @Nullable Product product;

    private int quantity;

    /** For the provider. */
    protected PurchaseLine() {}

    PurchaseLine(UUID id, Purchase purchase, Product product, int quantity) {
        this.id = id;
        this.purchase = purchase;
        this.product = product;
        this.quantity = quantity;
    }
}
