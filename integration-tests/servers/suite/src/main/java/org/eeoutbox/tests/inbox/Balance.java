package org.eeoutbox.tests.inbox;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;

/** Counts an account's postings. Every call changes it, so the calls of a batch must see each other's changes. */
@NullMarked
@Entity
@Table(name = "batch_balance")
public class Balance {

    @Id
    private String account = "";

    private int postings;

    /** For JPA. */
    protected Balance() {}

    Balance(String account) {
        this.account = account;
    }

    Posting post(int amount, String transaction) {
        postings++;
        return new Posting(account, postings, amount, transaction);
    }
}
