package org.eeoutbox.bench.app;

import com.github.f4b6a3.uuid.UuidCreator;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The order that an order transaction stores. */
@Entity
@Table(name = "purchase")
@NullMarked
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class Purchase {

    @Id
    private @Nullable UUID id;

    private @Nullable String customer;
    private BigDecimal total = BigDecimal.ZERO;

    @OneToMany(mappedBy = "purchase", cascade = CascadeType.PERSIST)
    private List<PurchaseLine> lines = new ArrayList<>();

    /** For the provider. */
    protected Purchase() {}

    Purchase(UUID id, String customer) {
        this.id = id;
        this.customer = customer;
    }

    void add(Product product, int quantity) {
        lines.add(new PurchaseLine(UuidCreator.getTimeOrderedEpoch(), this, product, quantity));
        total = total.add(product.price().multiply(BigDecimal.valueOf(quantity)));
    }
}
