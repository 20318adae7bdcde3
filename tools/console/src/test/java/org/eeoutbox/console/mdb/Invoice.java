package org.eeoutbox.console.mdb;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

@Entity
public class Invoice {

    @Id
    String id = UUID.randomUUID().toString();

    @Column(length = 3)
    String currency = "";
}
