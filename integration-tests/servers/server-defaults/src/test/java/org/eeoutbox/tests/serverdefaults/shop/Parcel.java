package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.Id;
import jakarta.persistence.PrePersist;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Table;

@Entity
@Table(name = "parcel")
@EntityListeners(Parcel.Audit.class)
@SuppressWarnings("UnusedVariable") // The provider reads the fields.
public class Parcel {
    public static class Audit {
        @PrePersist
        void created(Parcel parcel) {
            parcel.revise();
        }

        @PreUpdate
        void updated(Parcel parcel) {
            parcel.revise();
        }
    }

    @Id
    private int id;

    private int scans;
    private int revision;

    protected Parcel() {}

    Parcel(int id) {
        this.id = id;
    }

    public void scan() {
        scans++;
    }

    public void revise() {
        revision++;
    }
}
