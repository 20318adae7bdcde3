package org.eeoutbox.examples.recipes;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Not cached, because any node may write or delete it. */
@Entity
@Table(name = "stored_response")
@Cacheable(false)
public class StoredResponse {

    @Id
    private String id = "";

    private String fingerprint = "";

    @Column(length = 4000)
    private String body = "";

    @Column(name = "stored_on")
    private LocalDate storedOn = LocalDate.now(ZoneOffset.UTC);

    protected StoredResponse() {}

    StoredResponse(String id, String fingerprint, String body) {
        this.id = id;
        this.fingerprint = fingerprint;
        this.body = body;
    }

    String fingerprint() {
        return fingerprint;
    }

    String body() {
        return body;
    }
}
