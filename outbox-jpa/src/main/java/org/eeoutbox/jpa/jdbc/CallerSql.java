package org.eeoutbox.jpa.jdbc;

import java.util.List;
import java.util.OptionalLong;

/**
 * Runs SQL in the application's transaction, possibly as JPA native queries. Parameters are therefore non-null strings,
 * numbers and byte arrays only, and failures are unchecked.
 */
public interface CallerSql {

    /** Returns all rows of a query. */
    List<Object[]> query(String sql, Object... parameters);

    /** Returns the update count. */
    int update(String sql, Object... parameters);

    /** Returns the first value of a query; empty if there is no row or the value is null. */
    default OptionalLong number(String sql, Object... parameters) {
        return firstNumber(query(sql, parameters));
    }

    static OptionalLong firstNumber(List<Object[]> rows) {
        return !rows.isEmpty() && rows.get(0)[0] instanceof Number value
                ? OptionalLong.of(value.longValue())
                : OptionalLong.empty();
    }
}
