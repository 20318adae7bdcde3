package org.eeoutbox.jpa.schema;

/** Cluster-wide locks. Each is a migration row of outbox_schema, and every release locks the same one. */
public enum Mutex {
    /** Held while old rows are removed. */
    RETENTION(1),
    /** Held while channels are registered or change their publisher, and while externally read events are removed. */
    CHANNELS(2);

    private final int version;

    Mutex(int version) {
        this.version = version;
    }

    /** The table and WHERE clause of the row to lock. */
    public String row() {
        return "outbox_schema WHERE version = " + version;
    }
}
