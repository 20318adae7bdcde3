package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "account")
public class Account {
    @Id
    private int id;

    private int total;

    public void add(int amount) {
        total += amount;
    }

    public int getTotal() {
        return total;
    }
}
