package org.eeoutbox.jpa.retention;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.relay.EventBytes;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.History;
import org.eeoutbox.spi.PublishedArchive;
import org.eeoutbox.spi.PublishedArchive.Published;
import org.jspecify.annotations.NullMarked;

/** Passes history to an application's archives: the rows that they do not have yet, except other applications' and parked copies. */
@NullMarked
record Archiving(Application application, RetentionRules rules, BooleanSupplier stopping) {

    private static final int MAX_ROWS = 1_000;
    private static final long MAX_BYTES = 8L << 20;

    /** The database sorts a whole partition before it sends the first row. */
    private static final Duration LONGEST_SORT = Duration.ofHours(1);

    /** Passes a table's rows up to a time, some at once, since there may be more than fit into the memory. */
    void archive(Sql sql, String table, Instant until) throws SQLException {
        Optional<RetentionRule> archive = rules.archiveOf(application.name());
        if (archive.isEmpty()) {
            return;
        }
        Predicate<String> wanted = rules.archivedChannels(archive.get());
        List<Published> some = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        Sql.RowHandler collect = row -> {
            if (!wanted.test(row.getString("channel"))) {
                return;
            }
            Published published = History.read(sql.syntax(), row);
            some.add(published);
            if (bytes.addAndGet(EventBytes.of(published.event())) >= MAX_BYTES || some.size() == MAX_ROWS) {
                pass(some);
                some.clear();
                bytes.set(0);
            }
        };
        String query = "SELECT " + History.COLUMNS + " FROM " + table
                + " WHERE published_at > ? AND published_at <= ? ORDER BY published_at, position";
        sql.allowing(LONGEST_SORT, slow -> {
            slow.stream(collect, query, rules.progress(archive.get()), until);
            return true;
        });
        pass(some);
    }

    private void pass(List<Published> events) {
        if (events.isEmpty()) {
            return;
        }
        for (PublishedArchive archive : application.archives()) {
            if (stopping.getAsBoolean()) {
                throw new OutboxStoreException(
                        "The application is stopping, so its archives get the remaining events later.");
            }
            try {
                archive.archive(List.copyOf(events));
            } catch (RuntimeException e) {
                throw new OutboxStoreException(
                        "The archive " + archive.getClass().getName() + " failed to store " + events.size()
                                + " published events; they stay in outbox_published and will be retried.",
                        e);
            }
        }
    }
}
