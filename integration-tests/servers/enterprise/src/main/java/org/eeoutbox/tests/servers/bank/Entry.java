package org.eeoutbox.tests.servers.bank;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A business row: what was requested, or what a consumer did. */
@Entity
@Table(name = "bank_entry")
public class Entry {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    long id;

    String kind = "";
    String account = "";
    int amount;

    static Entry of(String kind, String account, int amount) {
        Entry entry = new Entry();
        entry.kind = kind;
        entry.account = account;
        entry.amount = amount;
        return entry;
    }
}
