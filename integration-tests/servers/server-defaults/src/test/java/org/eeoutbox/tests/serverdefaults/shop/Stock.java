package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "stock")
public class Stock {
    @Id
    private int id;

    private int quantity;

    public int getQuantity() {
        return quantity;
    }

    public void add(int more) {
        quantity += more;
    }
}
