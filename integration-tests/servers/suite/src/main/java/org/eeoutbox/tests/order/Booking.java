package org.eeoutbox.tests.order;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** A part of an account that is inserted without the account's knowing. */
@Entity
@Table(name = "booking")
public class Booking {

    @Id
    private String id;

    private String account;

    protected Booking() {}

    Booking(String account) {
        this.id = UUID.randomUUID().toString();
        this.account = account;
    }
}
