package org.eeoutbox.jpa.jdbc;

import java.util.Collection;
import java.util.List;

/** A WHERE clause, with a leading blank, and its parameters. */
public record Where(String text, List<?> values) {

    public static Where of(String condition, Object... values) {
        return new Where(" WHERE " + condition, List.of(values));
    }

    public static Where in(String column, Collection<?> values) {
        return of(
                column + " IN (" + (values.isEmpty() ? "NULL" : Sql.repeat("?", values.size())) + ")",
                values.toArray());
    }

    public Object[] parameters() {
        return values.toArray();
    }
}
