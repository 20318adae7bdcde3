package org.eeoutbox.tests.existing;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The effect of an order. */
@Entity
public class Invoice {
    @Id
    String id = "";

    long cents;
    String iban = "";
}
