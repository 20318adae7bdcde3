package org.eeoutbox.jpa.operations;

import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.SequenceFloor;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Outcome;
import org.jspecify.annotations.NullMarked;

/** Moves all sequences above those lost in a restore. Changes two rows; each counter follows at its next event. */
@NullMarked
record SequenceRestart(Transactions transactions, Audit audit) {

    Outcome run(Intent intent) {
        return transactions.run("restart the sequences", intent.dryRun(), session -> {
            Sql sql = session.sql();
            Migrations.require(sql, SequenceFloor.SCHEMA_VERSION, "Restarting sequences");
            String result = "Every aggregate continues at sequence " + SequenceFloor.restart(sql)
                    + ". Stored events keep their sequences.";
            audit.about(sql, "restart-sequences", intent, null, null, result);
            return new Outcome(true, result);
        });
    }
}
