package org.eeoutbox.tests.serverdefaults.habits;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

@Entity
public class Ticket {
    @Id
    String id;

    @Version
    int version;

    int edits;

    protected Ticket() {}

    Ticket(String id) {
        this.id = id;
    }
}
