package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** What a call has seen. No key prevents a second note of the same call. */
@Entity
@Table(name = "note")
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class Note {
    @Id
    private String id;

    private String consumer;
    private int event;
    private String seen;

    protected Note() {}

    Note(String consumer, int event, Object seen) {
        this.id = UUID.randomUUID().toString();
        this.consumer = consumer;
        this.event = event;
        this.seen = seen.toString();
    }

    public void append(String more) {
        seen += " " + more;
    }
}
