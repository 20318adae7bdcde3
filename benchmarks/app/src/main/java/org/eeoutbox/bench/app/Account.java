package org.eeoutbox.bench.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;

/** The row that a business transaction reads and updates. */
@Entity
@Table(name = "customer_account")
@NullMarked
public class Account {

    @Id
    private int id;

    @SuppressWarnings("UnusedVariable") // The provider reads it.
    private long balance;

    /** For the provider. */
    protected Account() {}

    int id() {
        return id;
    }

    public void credit(long amount) {
        balance += amount;
    }
}
