package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Table;

@Entity
@Table(name = "card_payment")
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class CardPayment extends Payment {
    private int fee;

    @Override
    public void remind() {
        fee += 5;
    }
}
