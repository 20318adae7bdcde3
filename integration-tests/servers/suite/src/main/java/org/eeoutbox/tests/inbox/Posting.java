package org.eeoutbox.tests.inbox;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** An effect. It has its own line number, because EclipseLink inserts a transaction's entities in any order. */
@NullMarked
@Entity
@Table(name = "batch_posting")
@SuppressWarnings("UnusedVariable") // JPA reads the fields.
public class Posting {

    /** Unique. PostgreSQL checks that only at the commit. */
    private String receipt = UUID.randomUUID().toString();

    @Id
    private String id = UUID.randomUUID().toString();

    private String account = "";
    private int line;
    private int amount;
    private String tx = "";

    /** For JPA. */
    protected Posting() {}

    Posting(String account, int line, int amount, String transaction) {
        this.account = account;
        this.line = line;
        this.amount = amount;
        this.tx = transaction;
    }

    /** Makes the INSERT fail. */
    void breakCheckConstraint() {
        line = -1;
    }

    void reuseReceipt(String taken) {
        receipt = taken;
    }
}
