package org.eeoutbox.jpa.operations.tables;

import java.util.List;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;

/** The table that holds the events of one state. Statements give it the alias {@code e}. */
public enum StateTable {
    PENDING(EventState.PENDING, "outbox_event", "occurred_at"),
    WAITING(EventState.WAITING, "outbox_waiting", "occurred_at"),
    QUARANTINED(EventState.QUARANTINED, "outbox_quarantine", "quarantined_at"),
    PUBLISHED(EventState.PUBLISHED, "outbox_published", "published_at");

    /** The tables of unpublished events. */
    public static final List<StateTable> LIVE = List.of(QUARANTINED, WAITING, PENDING);

    private final EventState state;
    private final String tableName;
    private final String since;

    StateTable(EventState state, String tableName, String since) {
        this.state = state;
        this.tableName = tableName;
        this.since = since;
    }

    public static StateTable of(EventState state) {
        return valueOf(state.name());
    }

    public EventState state() {
        return state;
    }

    public String tableName() {
        return tableName;
    }

    /** The column that {@link EventInfo#since} shows. */
    public String since() {
        return since;
    }

    /** Whether the table has the columns of a failure. These tables also have an index that begins with the aggregate's key. */
    public boolean hasFailures() {
        return this == WAITING || this == QUARANTINED;
    }
}
