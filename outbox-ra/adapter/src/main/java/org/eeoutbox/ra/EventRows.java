package org.eeoutbox.ra;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.eeoutbox.ra.pgoutput.MalformedMessageException;
import org.eeoutbox.ra.pgoutput.Message;
import org.eeoutbox.ra.pgoutput.Values;

/** Reads events from the rows of a table, whatever the order of its columns, and whatever else it has. */
final class EventRows {

    private static final int BYTEA = 17;
    private static final int BIGINT = 20;
    private static final int INTEGER = 23;
    private static final int TEXT = 25;
    private static final int VARCHAR = 1043;
    private static final int TIMESTAMPTZ = 1184;
    private static final int UUID = 2950;

    private final Map<String, Integer> indexes = new HashMap<>();
    private final Message.Relation table;

    EventRows(Message.Relation table) throws LogTroubleException {
        this.table = table;
        for (int i = 0; i < table.columns().size(); i++) {
            indexes.put(table.columns().get(i).name(), i);
        }
        for (String text :
                new String[] {"channel", "aggregatetype", "aggregateid", "type", "content_type", "headers"}) {
            require(text, VARCHAR, TEXT);
        }
        require("id", UUID, UUID);
        require("shard", INTEGER, INTEGER);
        require("schema_version", INTEGER, INTEGER);
        require("position", BIGINT, BIGINT);
        require("sequence", BIGINT, BIGINT);
        require("payload", BYTEA, BYTEA);
        require("occurred_at", TIMESTAMPTZ, TIMESTAMPTZ);
    }

    private void require(String column, int type, int other) throws LogTroubleException {
        Integer index = indexes.get(column);
        int found = index == null ? 0 : table.columns().get(index).type();
        if (found != type && found != other) {
            throw new LogTroubleException("Table " + table.schema() + "." + table.name() + " has no column '" + column
                    + "' of the expected type" + (index == null ? "" : " (found type " + found + ")")
                    + ", or the publication excludes it. Run the outbox's DDL, and publish all columns.");
        }
    }

    LoggedEvent read(Values values) throws MalformedMessageException {
        if (values.size() != table.columns().size()) {
            throw new MalformedMessageException("A row of " + table.name() + " has " + values.size() + " values for "
                    + table.columns().size() + " columns.");
        }
        int sequence = indexes.get("sequence");
        return new LoggedEvent(
                values.uuid(indexes.get("id")),
                values.text(indexes.get("channel")),
                (int) values.number(indexes.get("shard")),
                values.number(indexes.get("position")),
                values.text(indexes.get("aggregatetype")),
                values.text(indexes.get("aggregateid")),
                values.text(indexes.get("type")),
                (int) values.number(indexes.get("schema_version")),
                values.isNull(sequence) ? OptionalLong.empty() : OptionalLong.of(values.number(sequence)),
                values.text(indexes.get("content_type")),
                values.text(indexes.get("headers")),
                values.bytes(indexes.get("payload")),
                values.time(indexes.get("occurred_at")));
    }
}
