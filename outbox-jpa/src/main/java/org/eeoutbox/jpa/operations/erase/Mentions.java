package org.eeoutbox.jpa.operations.erase;

import static org.eeoutbox.jpa.operations.erase.AggregateRows.AUDIT;
import static org.eeoutbox.jpa.operations.erase.AggregateRows.ERASED;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.state.DiagnosisColumns;
import org.eeoutbox.operations.AggregateKey;
import org.jspecify.annotations.Nullable;

/**
 * An aggregate's id in the free text of rows that are not its own: the reasons and details of the audit, and the errors and stack traces of
 * other aggregates' events. A row about another aggregate with the same id is left alone, since it means that one.
 */
final class Mentions {

    private static final int PAGE = 100;
    private static final String OF_OTHERS = "aggregateid NOT IN (?, ?)";

    /** The columns of a table that hold free text; {@code name} is its key in the counts. */
    private record Source(String name, String table, List<String> columns, Fragment condition) {}

    private record Row(UUID id, @Nullable String aggregateId, List<@Nullable String> texts) {}

    private final Operator operator;
    private final String id;
    private final String plainId;
    private final String type;
    private final List<String> channels;
    private final IdRedaction redaction;

    /** The aggregate's own rows are on the given channels. */
    Mentions(Operator operator, AggregateKey aggregate, String plainId, List<String> channels, IdRedaction redaction) {
        this.operator = operator;
        this.id = aggregate.id();
        this.plainId = plainId;
        this.type = aggregate.type();
        this.channels = channels;
        this.redaction = redaction;
    }

    private Source audit(Sql sql) throws SQLException {
        List<Fragment> any =
                new ArrayList<>(List.of(Fragment.of("aggregateid IS NULL"), Fragment.of(OF_OTHERS, id, plainId)));
        if (!plainId.equals(id)) {
            // Operations that were refused because the operator had omitted the tenant.
            any.add(Fragment.of("event_id IS NULL AND action <> 'replay'")
                    .and(AggregateClause.of(type, plainId))
                    .parenthesized());
        }
        for (AggregateKey key : misspeltKeys(sql)) {
            any.add(Fragment.of("event_id IS NULL")
                    .and(AggregateClause.of(key.channel(), key.type(), id))
                    .parenthesized());
        }
        return new Source(
                AUDIT,
                AUDIT,
                List.of("aggregateid", "reason", "detail"),
                Fragment.join(" OR ", any).parenthesized());
    }

    /** The keys with this id in refused operations, if the tables do not know their type on their channel. */
    private List<AggregateKey> misspeltKeys(Sql sql) throws SQLException {
        List<AggregateKey> misspelt = new ArrayList<>();
        for (AggregateKey key : sql.list(
                row -> new AggregateKey(row.getString("channel"), row.getString("aggregatetype"), id),
                "SELECT DISTINCT channel, aggregatetype FROM " + AUDIT + " WHERE aggregateid = ? AND event_id IS NULL",
                id)) {
            boolean own = key.type().equals(type) && channels.contains(key.channel());
            if (!own && !new AggregateRows(key).isKnown(sql)) {
                misspelt.add(key);
            }
        }
        return misspelt;
    }

    private Source errorsOf(StateTable table) {
        List<String> columns = List.of("error", DiagnosisColumns.STACK_TRACE);
        return new Source(
                table.tableName() + ".error", table.tableName(), columns, Fragment.of(OF_OTHERS, id, plainId));
    }

    /** The number of rows with a mention, without zeros. */
    Map<String, Long> count() {
        return visit(false);
    }

    /** Replaces the mentions, and returns the number of rows as {@link #count} does. */
    Map<String, Long> redact() {
        return visit(true);
    }

    private Map<String, Long> visit(boolean redact) {
        Map<String, Long> counts = new TreeMap<>();
        Source audit = operator.run("find mentions of the aggregate", session -> audit(session.sql()));

        for (Source source : List.of(errorsOf(StateTable.WAITING), errorsOf(StateTable.QUARANTINED), audit)) {
            List<Row> page = List.of();
            do {
                UUID after = page.isEmpty() ? null : page.get(page.size() - 1).id();
                page = operator.run("find mentions of the aggregate", session -> page(session.sql(), source, after));
                for (Row row : page) {
                    Row redacted = redacted(source, row);
                    if (!redacted.equals(row)) {
                        counts.merge(source.name(), 1L, Long::sum);
                        if (redact) {
                            // One row per transaction cannot deadlock with a relay, so this needs no shard lock.
                            operator.run("erase the aggregate", session -> update(session.sql(), source, redacted));
                        }
                    }
                }
            } while (page.size() == PAGE);
        }
        return counts;
    }

    /** Candidates only. Databases differ in how they fold case, so they search for the id's longest ASCII word. */
    private List<Row> page(Sql sql, Source source, @Nullable UUID after) throws SQLException {
        String word = Pattern.compile("\\P{Alnum}+")
                .splitAsStream(plainId)
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        // In a Turkish locale, "i" is not the lower case of "I".
        String pattern = "%" + word.replaceAll("[iI]", "_") + "%";
        List<Fragment> anyColumn = source.columns().stream()
                .map(column -> Fragment.of("LOWER(" + column + ") LIKE LOWER(?)", pattern))
                .toList();
        Fragment query = Fragment.of("SELECT id, aggregateid AS about, " + String.join(", ", source.columns())
                        + " FROM " + source.table())
                .where(source.condition())
                .and(Fragment.join(" OR ", anyColumn).parenthesized())
                .andIfPresent("id > ?", Optional.ofNullable(after))
                .append(" ORDER BY id" + sql.syntax().limit(PAGE));
        Sql.Mapper<Row> mapper = row -> {
            List<@Nullable String> texts = new ArrayList<>();
            for (String column : source.columns()) {
                texts.add(row.getString(column));
            }
            return new Row(sql.uuid(row, "id"), row.getString("about"), texts);
        };
        return sql.list(mapper, query);
    }

    private Row redacted(Source source, Row row) {
        List<@Nullable String> texts = new ArrayList<>();
        for (int i = 0; i < source.columns().size(); i++) {
            String text = row.texts().get(i);
            texts.add(text == null ? null : redacted(source.columns().get(i), text, row.aggregateId()));
        }
        return new Row(row.id(), row.aggregateId(), texts);
    }

    private String redacted(String column, String text, @Nullable String about) {
        boolean misspelt = id.equals(about) || plainId.equals(about);
        if (column.equals("aggregateid")) {
            return misspelt ? ERASED : text;
        }
        if (column.equals(DiagnosisColumns.STACK_TRACE)) {
            // Only frames begin with a tab, and the numbers in them are lines of code.
            return Stream.of(text.split("\n", -1))
                    .map(line -> line.startsWith("\t") ? line : redaction.apply(line, about))
                    .collect(Collectors.joining("\n"));
        }
        // The numbers in a detail are counts, sizes and sequences, except where it quotes a reason.
        int from = column.equals("detail") && redaction.isNumeric() && !misspelt
                ? ReleasedSentences.startOfQuote(text)
                : 0;
        return text.substring(0, from) + redaction.apply(text.substring(from), about);
    }

    private static int update(Sql sql, Source source, Row row) throws SQLException {
        String update = "UPDATE " + source.table() + " SET " + String.join(" = ?, ", source.columns()) + " = ?";
        return sql.update(Fragment.of(update, row.texts().toArray()).append(" WHERE id = ?", row.id()));
    }
}
