package org.eeoutbox.jpa.operations.audit;

import com.github.f4b6a3.uuid.UuidCreator;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.internal.operations.SubmittedForm;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.Texts;
import org.eeoutbox.operations.Intent;
import org.jspecify.annotations.Nullable;

/** Inserts the audit entries of one action with one statement. Their ids ascend, so they keep their order at equal times. */
final class AuditInsert {

    static final int MAX_NAME = 255;

    /** The columns that can get any character, with their lengths. The origin comes from a parked event's headers. */
    private static final Map<String, Integer> FREE_TEXTS = Map.of(
            "actor", MAX_NAME,
            "reason", Integer.MAX_VALUE,
            "detail", Integer.MAX_VALUE,
            "origin_id", MAX_NAME,
            "origin_source", MAX_NAME);

    private final Session session;
    private final String action;
    private final Intent intent;
    private final List<Map<String, @Nullable Object>> entries = new ArrayList<>();

    AuditInsert(Session session, String action, Intent intent) {
        this.session = session;
        this.action = action;
        this.intent = intent;
    }

    /** Adds an entry, given by the columns that describe its subject and its result. */
    void add(Map<String, @Nullable Object> columns, boolean done) {
        Map<String, @Nullable Object> entry = new LinkedHashMap<>(columns);
        entry.put(
                "id",
                SubmittedForm.current()
                        .filter(form -> entries.isEmpty())
                        .map(SubmittedForm::entryId)
                        .orElseGet(UuidCreator::getTimeOrderedEpoch));
        entry.put("actor", session.actor());
        entry.put("action", action);
        entry.put("reason", intent.reason());
        entry.put("done", done);
        entries.add(entry);
    }

    void execute() throws SQLException {
        if (entries.isEmpty()) {
            return;
        }
        makeTextsStorable();
        Set<String> columns = new LinkedHashSet<>();
        entries.forEach(entry -> columns.addAll(entry.keySet()));
        List<@Nullable Object> values = new ArrayList<>();
        for (Map<String, @Nullable Object> entry : entries) {
            columns.forEach(column -> values.add(entry.get(column)));
        }
        String row = "(CURRENT_TIMESTAMP, " + Sql.repeat("?", columns.size()) + ")";
        session.sql()
                .update(
                        "INSERT INTO outbox_audit (at, " + String.join(", ", columns) + ") VALUES "
                                + Sql.repeat(row, entries.size()),
                        values.toArray());
        entries.forEach(entry -> session.log().add(entry, Boolean.TRUE.equals(entry.get("done"))));
    }

    private void makeTextsStorable() throws SQLException {
        Set<String> texts = new LinkedHashSet<>();
        for (Map<String, @Nullable Object> entry : entries) {
            for (String column : FREE_TEXTS.keySet()) {
                if (entry.get(column) instanceof String text) {
                    texts.add(text);
                }
            }
        }
        Texts.Encoding encoding = Texts.Encoding.of(session.sql(), texts);
        for (Map<String, @Nullable Object> entry : entries) {
            FREE_TEXTS.forEach((column, longest) -> {
                if (entry.get(column) instanceof String text) {
                    entry.put(column, encoding.storable(text, longest));
                }
            });
        }
    }
}
