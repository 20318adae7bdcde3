package org.eeoutbox.jpa.dialect.innodb;

import org.eeoutbox.jpa.dialect.ClaimReader;
import org.eeoutbox.jpa.schema.EventColumns;
import org.jspecify.annotations.NullMarked;

/** Reads claims on InnoDB. */
@NullMarked
final class InnoDbClaimReader extends ClaimReader {

    /** Sums without the payloads, which would put the inner results on disk (500 events: 3 ms instead of 20). */
    @Override
    public String query(Source source) {
        return "SELECT " + EventColumns.OF_E + ", " + source.extra() + " FROM (SELECT id AS due, "
                + source.bytesBefore("bytes") + " FROM (SELECT id, " + source.order()
                + ", OCTET_LENGTH(payload) AS bytes FROM " + source.table() + source.firstRows()
                + ") f) b STRAIGHT_JOIN " + source.table()
                + " e ON e.id = b.due WHERE bytes_before IS NULL OR bytes_before < ? ORDER BY " + source.order();
    }
}
