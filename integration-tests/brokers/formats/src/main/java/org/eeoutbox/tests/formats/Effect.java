package org.eeoutbox.tests.formats;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

/** One call of a consumer. */
@Entity
public class Effect {

    @Id
    String id = UUID.randomUUID().toString();

    String description = "";

    /** For JPA. */
    protected Effect() {}

    Effect(String description) {
        this.description = description;
    }
}
