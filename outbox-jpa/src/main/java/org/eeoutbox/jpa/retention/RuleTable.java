package org.eeoutbox.jpa.retention;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.retention.RetentionRule.Kind;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.schema.Publisher;
import org.jspecify.annotations.NullMarked;

/**
 * Stores {@link RetentionRule}s; only this class knows how.
 *
 * <p>They are the rows of outbox_inbox_sequence with an empty consumer, a name that no consumer can have. The application's
 * role may write that table.
 * {@code seen_on} is the day on which a rule lapses. It lies in the future, so the inbox's retention leaves the row alone, and
 * afterwards the row is deleted like any other.
 */
@NullMarked
public final class RuleTable {

    private static final String OF_APPLICATION = " WHERE consumer = '' AND source = ?";
    private static final String BY_KEY = OF_APPLICATION + " AND " + AggregateClause.TYPE_AND_ID;

    private static final LocalDate NEVER = LocalDate.of(9999, 1, 1);
    private static final LocalDate WITHDRAWN = LocalDate.of(2000, 1, 1);

    /** Covers inbox sequences, which outlive their keys by a day, and the sessions' time zones. */
    private static final Duration GRACE = Duration.ofDays(3);

    /** The time after which a stopped application that kept its counters forever counts as retired. */
    private static final Duration RETIRED = Duration.ofDays(30);

    private RuleTable() {}

    /** The rules that have not lapsed, except those of kinds that only a later release knows. */
    static List<RetentionRule> read(Sql sql) throws SQLException {
        List<RetentionRule> rules = new ArrayList<>();
        sql.forEach(
                row -> {
                    for (Kind kind : Kind.values()) {
                        if (kind.key().equals(row.getString("aggregatetype"))) {
                            Instant seenAt = Instant.ofEpochMilli(row.getLong("sequence_before"));
                            rules.add(new RetentionRule(
                                    row.getString("source"),
                                    kind,
                                    row.getString("aggregateid"),
                                    row.getLong("last_sequence"),
                                    seenAt));
                        }
                    }
                },
                "SELECT source, aggregatetype, aggregateid, last_sequence, sequence_before FROM " + inForce(sql));
        return rules;
    }

    /** Whether any application keeps the history of a channel. */
    public static boolean hasHistory(Sql sql, String channel) throws SQLException {
        return sql.exists(historyRules(sql) + " AND aggregateid = ?", channel);
    }

    /** Whether any application keeps the history of a channel that an external reader publishes. */
    static boolean hasExternalHistory(Sql sql) throws SQLException {
        return sql.exists(historyRules(sql) + " AND aggregateid IN (SELECT channel FROM outbox_channel WHERE "
                + Publisher.EXTERNAL.condition() + ")");
    }

    private static String inForce(Sql sql) {
        return "outbox_inbox_sequence WHERE consumer = '' AND seen_on >= "
                + sql.syntax().today();
    }

    private static String historyRules(Sql sql) {
        return "SELECT 1 FROM " + inForce(sql) + " AND aggregatetype = '" + Kind.HISTORY.key()
                + "' AND last_sequence > 0";
    }

    /** A statement for an operator, which removes an application's rules. */
    public static String removal(Sql sql, String application) {
        // The name is added last, so that nothing in it is taken for the name of a table.
        return sql.translation().apply("DELETE FROM outbox_inbox_sequence WHERE consumer = '' AND source = ") + "'"
                + application.replace("'", "''") + "'";
    }

    /** Adds or renews a rule. An archive keeps its progress. */
    static void write(Sql sql, RetentionRule rule, boolean lapses) throws SQLException {
        Object[] row = {
            rule.millis(),
            rule.seenAt().toEpochMilli(),
            lapses ? lapse(rule) : NEVER,
            rule.application(),
            rule.kind().key(),
            rule.subject()
        };
        String value = rule.kind() == Kind.ARCHIVE ? "GREATEST(last_sequence, ?)" : "?";
        String update = "UPDATE outbox_inbox_sequence SET last_sequence = " + value;
        if (sql.update(update + ", sequence_before = ?, seen_on = ?" + BY_KEY, row) == 0) {
            sql.update(
                    "INSERT INTO outbox_inbox_sequence (consumer, last_sequence, sequence_before, seen_on, source,"
                            + " aggregatetype, aggregateid) VALUES ('', ?, ?, ?, ?, ?, ?)",
                    row);
        }
    }

    /** Records that an application is running, in all its rules. */
    static void touch(Sql sql, String application, Instant now) throws SQLException {
        sql.update(
                "UPDATE outbox_inbox_sequence SET sequence_before = ?" + OF_APPLICATION + " AND seen_on >= "
                        + sql.syntax().today(),
                now.toEpochMilli(),
                application);
    }

    /** Lets a rule lapse now; the application's role may not delete it. */
    static void withdraw(Sql sql, RetentionRule rule) throws SQLException {
        sql.update(
                "UPDATE outbox_inbox_sequence SET seen_on = ?" + BY_KEY,
                WITHDRAWN,
                rule.application(),
                rule.kind().key(),
                rule.subject());
    }

    /** When everything that the application has written so far has expired. An archive may come back at any time. */
    static LocalDate lapse(RetentionRule rule) {
        if (rule.kind() == Kind.ARCHIVE) {
            return NEVER;
        }
        Duration period = rule.millis() == RetentionRule.FOREVER ? RETIRED : Duration.ofMillis(rule.millis());
        LocalDate day = LocalDate.ofInstant(rule.seenAt().plus(period).plus(GRACE), ZoneOffset.UTC);
        return day.isAfter(NEVER) ? NEVER : day;
    }
}
