package org.eeoutbox.jpa.store.relay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.jpa.dialect.DatabaseErrors;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.store.Diagnosis;
import org.eeoutbox.jpa.store.EventTable.Row;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.jspecify.annotations.NullMarked;

/**
 * The last resort for failures whose texts a database refuses, for instance through a constraint, a trigger or an altered column. They
 * are stored without those texts, so that their attempts count and the acks of their settlement commit.
 */
@NullMarked
final class RefusedFailures {

    /**
     * The SQLStates with which a database may reject a text: bad data, a constraint, a trigger's signal, a missing
     * privilege, and InnoDB's general error.
     */
    private static final Pattern REFUSAL = Pattern.compile("(22|23|45|P0)...|42501|HY000");

    private RefusedFailures() {}

    /**
     * Whether an SQL error may have been caused by the failures' texts, so that the settlement can only succeed without
     * them.
     */
    static boolean mayExplain(SQLException error, Dialect dialect) {
        return REFUSAL.matcher(String.valueOf(error.getSQLState())).matches()
                && DatabaseErrors.classify(error) == DatabaseError.OTHER
                && !dialect.isLockTimeout(error);
    }

    /**
     * Returns an outcome whose failures have a fixed message and no stack trace. The error kinds are kept, since the
     * relay interprets some of them. The database's own message is left out, since it may quote the rejected text.
     */
    static Outcome withoutTexts(Outcome outcome, SQLException refusal) {
        String error = "The database has refused the text of this failure, or of one settled with it (SQLState "
                + refusal.getSQLState() + "). See the application's log.";
        List<Failed> plain = new ArrayList<>();
        for (Failed each : outcome.failed()) {
            Row row = (Row) each.claimed();
            String consumer = row.diagnosis().consumer();
            plain.add(new Failed(
                    row.with(new Diagnosis(null, consumer == null ? null : ascii(consumer))),
                    each.counts(),
                    ascii(each.kind()),
                    error,
                    each.retryAfter(),
                    each.hold()));
        }
        return new Outcome(outcome.published(), plain);
    }

    private static String ascii(String name) {
        return name.replaceAll("\\P{Print}", "?");
    }
}
