package org.eeoutbox.tests.quickstart;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.jspecify.annotations.NullMarked;

/** The entity in the jar that the WARs of {@link UnmappedUnitIT} share. */
@NullMarked
@Entity
public class Sale {
    @Id
    private String id = "";

    protected Sale() {}

    public Sale(String id) {
        this.id = id;
    }

    public String id() {
        return id;
    }
}
