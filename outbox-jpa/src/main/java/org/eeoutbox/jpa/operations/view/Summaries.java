package org.eeoutbox.jpa.operations.view;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Scans;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory;
import org.eeoutbox.operations.ConsumerInfo;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.QuarantineCause;

/** Groups the quarantine by cause, the consumers by channel, and the inbox by consumer. */
public final class Summaries {

    private static final int MAX_CAUSES = 100;

    private Summaries() {}

    public static List<QuarantineCause> quarantineCauses(Session session) throws SQLException {
        Sql sql = session.sql();
        return sql.list(
                row -> new QuarantineCause(
                        row.getString("channel"),
                        row.getString("type"),
                        row.getString("error_kind"),
                        row.getLong("total"),
                        requireNonNull(sql.instant(row, "first_at")),
                        requireNonNull(sql.instant(row, "last_at")),
                        row.getString("example")),
                "SELECT channel, type, error_kind, COUNT(*) AS total, MIN(quarantined_at) AS first_at,"
                        + " MAX(quarantined_at) AS last_at, MAX("
                        + sql.syntax().prefix("error", EventInfo.Failure.LISTED_ERROR)
                        + ") AS example FROM outbox_quarantine GROUP BY channel, type, error_kind ORDER BY 4 DESC, 1, 2, 3"
                        + sql.syntax().limit(MAX_CAUSES));
    }

    public static Map<String, List<String>> consumersByChannel(Operator operator) {
        return EventLookup.run(operator, "list the registered consumers", lookup -> {
            Map<String, Set<String>> names = new TreeMap<>();
            for (ConsumerDirectory.Entry each : lookup.session().consumers().all()) {
                if (each.running()) {
                    names.computeIfAbsent(each.channel(), channel -> new TreeSet<>())
                            .add(each.name());
                }
            }
            Map<String, List<String>> lists = new TreeMap<>();
            names.forEach((channel, consumers) -> lists.put(channel, List.copyOf(consumers)));
            return lists;
        });
    }

    public static List<ConsumerInfo> consumers(Session session) throws SQLException {
        List<ConsumerInfo> consumers = new ArrayList<>();
        for (String name : Scans.distinct(session.sql(), "outbox_inbox", "consumer")) {
            consumers.add(consumer(session.sql(), name));
        }
        return consumers;
    }

    /** No index has both consumer and time, so a large consumer is looked for among the newest rows only. */
    private static ConsumerInfo consumer(Sql sql, String name) throws SQLException {
        Count processed = Scans.count(sql, "outbox_inbox WHERE consumer = ? ORDER BY event_id", name);
        String rows = processed.capped() ? "ORDER BY processed_at DESC" : "WHERE consumer = ?";
        List<Optional<Instant>> last = sql.list(
                row -> Optional.ofNullable(sql.instant(row, 1)),
                "SELECT MAX(processed_at) FROM (SELECT consumer, processed_at FROM outbox_inbox " + rows
                        + sql.syntax().limit(Scans.CAP) + ") i" + (processed.capped() ? " WHERE consumer = ?" : ""),
                name);
        return new ConsumerInfo(name, processed, last.get(0));
    }
}
