package org.eeoutbox.jpa.operations.erase;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;

/** What one run of the {@link Eraser} removes. */
interface ErasureScope {

    /** What an erasure would do. One that is rejected changes nothing. */
    record Plan(boolean rejected, Erasure expected) {

        static Plan rejection(String explanation, Map<String, Long> found) {
            return new Plan(/* rejected= */ true, new Erasure(false, explanation, found));
        }

        static Plan of(boolean complete, String explanation, Map<String, Long> found) {
            return new Plan(/* rejected= */ false, new Erasure(complete, explanation, found));
        }
    }

    /** Counts the rows and looks for obstacles, without changing anything. */
    Plan plan();

    /** Writes an audit entry, which must not reveal what is erased. */
    void audit(Session session, Intent intent, boolean done, String text) throws SQLException;

    /** Deletes and redacts the rows, in short transactions. */
    void erase();

    /** Counts again. If rows have arrived meanwhile, returns the explanation for the operator. */
    Optional<String> remainder();

    /** What may be blocked after a failure, as the subject of a sentence. */
    String mayBeBlocked();
}
