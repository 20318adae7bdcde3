package org.eeoutbox.jpa.operations;

import static java.util.Objects.requireNonNull;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerInfo;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Overview;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.QuarantineCause;
import org.eeoutbox.operations.SearchResult;
import org.eeoutbox.operations.Timeline;
import org.jspecify.annotations.NullMarked;

/** The inspection of one caller, in local transactions. */
@NullMarked
record JdbcInspection(Transactions transactions, Audit log) implements OutboxInspection {

    private static final int MAX_CAUSES = 100;

    @Override
    public Overview overview() {
        return transactions.run(
                "read the overview",
                session -> new OverviewQuery(session.sql(), session.sql().now()).read());
    }

    @Override
    public List<QuarantineCause> quarantineCauses() {
        return transactions.run("group the quarantined events", session -> {
            Sql sql = session.sql();
            return sql.list(
                    row -> new QuarantineCause(
                            row.getString(1),
                            row.getString(2),
                            row.getString(3),
                            row.getLong(4),
                            requireNonNull(sql.instant(row, 5)),
                            requireNonNull(sql.instant(row, 6)),
                            row.getString(7)),
                    "SELECT channel, type, error_kind, COUNT(*), MIN(quarantined_at), MAX(quarantined_at),"
                            + " MAX(" + sql.syntax().prefix("error", EventInfo.Failure.LISTED_ERROR) + ")"
                            + " FROM outbox_quarantine GROUP BY channel, type, error_kind ORDER BY 4 DESC, 1, 2, 3"
                            + sql.syntax().limit(MAX_CAUSES));
        });
    }

    @Override
    public Timeline timeline(AggregateKey aggregate, int limit, Optional<String> from) {
        TimelineQuery query = new TimelineQuery(aggregate, new Paging(limit, MAX_PAGE), from);
        return transactions.run("read a timeline", query::read);
    }

    @Override
    public AggregateView aggregate(AggregateRef aggregate, int limit) {
        Paging paging = new Paging(limit, MAX_PAGE);
        // Rejects a type or an id that no table can hold.
        EventCriteria.in(EventState.PENDING).aggregateType(aggregate.type()).aggregateId(aggregate.storedId());
        return Lookup.run(
                transactions, "read an aggregate", lookup -> new AggregateQuery(lookup, aggregate).view(paging));
    }

    @Override
    public SearchResult search(String text, Optional<String> tenant) {
        Optional<String> valid = tenant.map(TenantRows::validName);
        return Lookup.run(transactions, "search for an ID", lookup -> new IdSearch(lookup, valid).find(text));
    }

    @Override
    public List<ConsumerInfo> consumers() {
        return transactions.run("list the consumers", session -> {
            List<ConsumerInfo> consumers = new ArrayList<>();
            for (String name : Scans.distinct(session.sql(), "outbox_inbox", "consumer")) {
                consumers.add(consumer(session.sql(), name));
            }
            return consumers;
        });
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

    @Override
    public Page<AuditEntry> audit(Optional<UUID> event, int limit, Optional<String> from) {
        Paging paging = new Paging(limit, MAX_PAGE);
        return Lookup.run(transactions, "read the audit log", lookup -> {
            Conditions about = new Conditions();
            if (event.isPresent()) {
                Set<UUID> ids = new EventSearch(lookup).withCopies(event.get());
                about.and(Lookup.in("event_id", ids), ids.toArray()).and("at >= ?", Finder.earliest(event.get()));
            }
            return AuditQuery.page(lookup.sql(), about, paging, from);
        });
    }

    @Override
    public Optional<EventContent> reveal(UUID id, String reason) {
        Intent intent = Intent.because(reason);
        return transactions.run("read event " + id, session -> {
            Optional<Place.Row> row = Finder.anywhere(session.sql(), id);
            if (row.isEmpty()) {
                return Optional.empty();
            }
            log.about(session.sql(), "reveal", intent, row.get().aggregate(), id, "Payload and headers were read.");
            return Finder.content(session.sql(), id);
        });
    }
}
