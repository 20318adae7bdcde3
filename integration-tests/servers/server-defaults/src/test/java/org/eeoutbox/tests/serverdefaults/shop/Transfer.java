package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Table;

@Entity
@Table(name = "transfer")
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class Transfer extends Payment {
    private int reminders;

    @Override
    public void remind() {
        reminders++;
    }
}
