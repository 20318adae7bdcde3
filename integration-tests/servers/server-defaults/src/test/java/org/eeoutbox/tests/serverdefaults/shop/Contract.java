package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

@Entity
@Table(name = "contract")
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class Contract {
    @Id
    private String id;

    @Version
    private int version;

    private int edits;

    public void edit() {
        edits++;
    }
}
