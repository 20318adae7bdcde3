package org.eeoutbox.jpa.schema;

import org.eeoutbox.jpa.jdbc.Fragment;

/** The condition that selects the rows of one aggregate. All tables name the columns of its key alike. */
public final class AggregateClause {

    /** For a table or condition that identifies the channel in another way, or for all channels. */
    public static final String TYPE_AND_ID = "aggregatetype = ? AND aggregateid = ?";

    /** The whole key. */
    public static final String KEY = "channel = ? AND " + TYPE_AND_ID;

    private AggregateClause() {}

    public static Fragment of(String channel, String type, String id) {
        return Fragment.of(KEY, channel, type, id);
    }

    /** The aggregate in any channel. */
    public static Fragment of(String type, String id) {
        return Fragment.of(TYPE_AND_ID, type, id);
    }
}
