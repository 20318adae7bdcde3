package org.eeoutbox.examples.tenants;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Account {
    @Id
    private long id;

    private long balance;

    public long balance() {
        return balance;
    }

    public void add(long amount) {
        balance += amount;
    }
}
