package org.eeoutbox.jpa.store;

import java.sql.SQLException;
import java.sql.Savepoint;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.schema.Migrations;
import org.jspecify.annotations.NullMarked;

/** Runs statements on the tables of an optional schema version. */
@NullMarked
public final class OptionalTables {

    private OptionalTables() {}

    /** Returns {@code otherwise} if the schema is too old, or if the roles have not been renewed since its migration. */
    public static <T> T ifUsable(Sql sql, int version, Sql.Work<T> work, T otherwise) throws SQLException {
        return Migrations.has(sql, version) ? unlessDenied(sql, work, otherwise) : otherwise;
    }

    /** Returns {@code otherwise} if a table is missing or access is denied. The caller's transaction stays usable. */
    public static <T> T unlessDenied(Sql sql, Sql.Work<T> work, T otherwise) throws SQLException {
        Savepoint before =
                sql.connection().getAutoCommit() ? null : sql.connection().setSavepoint();
        try {
            T result = work.in(sql);
            if (before != null) {
                sql.connection().releaseSavepoint(before);
            }
            return result;
        } catch (SQLException e) {
            if (!SqlErrors.isDenied(e)) {
                throw e;
            }
            if (before != null) {
                sql.connection().rollback(before);
            }
            return otherwise;
        }
    }
}
