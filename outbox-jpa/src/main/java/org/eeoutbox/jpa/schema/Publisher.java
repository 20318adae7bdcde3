package org.eeoutbox.jpa.schema;

/** Who publishes a channel. Stored as the sign of {@code outbox_channel.shards}; only this class knows that. */
public enum Publisher {
    RELAY,
    /** A reader of the WAL, such as Debezium. */
    EXTERNAL;

    /** An expression for the shard count of a channel. */
    public static final String SHARDS = "ABS(shards)";

    /** An assignment that sets the shard count to a parameter and keeps the publisher. */
    public static final String SET_SHARDS = "shards = SIGN(shards) * ?";

    /** An assignment that hands a channel to the other publisher. */
    public static final String SWITCH = "shards = -shards";

    /** The condition for this publisher's rows of outbox_channel. */
    public String condition() {
        return this == RELAY ? "shards > 0" : "shards < 0";
    }

    /** The column's value for a new channel. */
    public int encode(int shards) {
        return this == RELAY ? shards : -shards;
    }
}
