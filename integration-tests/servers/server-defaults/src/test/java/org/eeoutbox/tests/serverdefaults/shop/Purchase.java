package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

@Entity
@Table(name = "purchase")
public class Purchase {
    @Id
    private int id;

    @ManyToOne
    private Account account;

    public Account getAccount() {
        return account;
    }
}
