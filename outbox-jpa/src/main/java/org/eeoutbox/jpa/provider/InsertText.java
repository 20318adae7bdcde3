package org.eeoutbox.jpa.provider;

import org.eeoutbox.jpa.store.Schema;
import org.jspecify.annotations.NullMarked;

/** The INSERT that a provider is given for the entity, once, with the table names that capture uses at that time. */
@NullMarked
record InsertText(Schema schema, String portable, String text) {

    InsertText(Schema schema, String portable) {
        this(schema, portable, schema.captureContext().text(portable));
    }

    /** False if a later check of the tables has routed capture differently, as when it finds a tenant's own outbox. */
    boolean isCurrent() {
        return schema.captureContext().text(portable).equals(text);
    }
}
