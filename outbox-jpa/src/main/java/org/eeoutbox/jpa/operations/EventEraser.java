package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.Place.Row;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;
import org.jspecify.annotations.NullMarked;

/** Deletes one event from the history. Clearing only its payload would turn a replay of it into a tombstone. */
@NullMarked
record EventEraser(Transactions transactions, Audit audit, Intent intent) {

    Erasure run(UUID id) {
        EraserRole.require(transactions);
        return transactions.run("erase event " + id, intent.dryRun(), session -> {
            Optional<Row> row = Finder.anywhere(session.sql(), id);
            Erasure erasure =
                    row.isEmpty() ? notFound(id) : erase(session, id, row.get().aggregate());
            String detail = (erasure.done() ? "" : Decision.NOTHING_DONE) + erasure.explanation();
            audit.about(session.sql(), "erase", intent, row.map(Row::aggregate).orElse(null), id, detail);
            return erasure;
        });
    }

    /** The lock keeps a replay from copying the event meanwhile. */
    private static Erasure erase(Session session, UUID id, AggregateKey aggregate) throws SQLException {
        Sql sql = session.sql();
        session.lockAgainstOperators(aggregate.channel());
        Optional<Row> live = Finder.live(sql, id);
        if (live.isPresent()) {
            return new Erasure(
                    false,
                    "Event " + id
                            + " is unpublished or being replayed, so nothing was erased. Repair or discard it first.",
                    Map.of(Place.of(live.get().info().state()).table(), 1L));
        }
        long deleted =
                sql.update("DELETE FROM outbox_published WHERE id = ? AND published_at >= ?", id, Finder.earliest(id));
        return deleted == 0
                ? notFound(id)
                : new Erasure(
                        true, "Event " + id + " is erased from the history.", Map.of(AggregateRows.HISTORY, deleted));
    }

    private static Erasure notFound(UUID id) {
        return new Erasure(false, "Event " + id + " is not in the outbox.", Map.of());
    }
}
