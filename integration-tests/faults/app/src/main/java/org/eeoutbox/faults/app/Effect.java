package org.eeoutbox.faults.app;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** What an event has brought about. No key keeps it from happening twice. */
@Entity
@Table(name = "effect")
public class Effect {

    @Id
    private String id;

    @Column(name = "event_key")
    private String key;

    private String account;

    /** For JPA. */
    protected Effect() {}

    Effect(String key, String account) {
        this.id = UUID.randomUUID().toString();
        this.key = key;
        this.account = account;
    }
}
