package org.eeoutbox.jpa.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.Syntax;

/** How one database finds and creates tables. */
public interface SchemaDialect extends Syntax {

    /** The JDBC product name in lower case, which is also the folder of the scripts under META-INF/outbox/ddl. */
    String name();

    /** Whether there is a table or index, given by its name in the scripts. */
    boolean exists(Connection connection, Names names, String relation) throws SQLException;

    /** The schema in which the connection finds an unqualified table. */
    default String schemaOf(Connection connection, String table) throws SQLException {
        return connection.getSchema();
    }

    /** The schemas that have a table of this name. A failed read of one of them must not abort the transaction. */
    default List<String> schemasWith(Sql sql, String table) throws SQLException {
        String query = "SELECT table_schema FROM information_schema.tables WHERE table_name IN (?, ?)";
        return sql.strings(query, table, table.toUpperCase(Locale.ROOT));
    }

    /** An expression on outbox_schema that differs between the table and a copy, but not between replicas. */
    default String place(Names names) {
        return "''";
    }

    default void createSchema(Sql sql, String schema) throws SQLException {
        sql.execute("CREATE SCHEMA \"" + schema + '"');
    }

    /** Whether each DDL statement commits the open transaction. */
    default boolean commitsAtDdl() {
        return true;
    }

    /** Runs one attempt at a migration in the current transaction, in which no statement waits longer for a table. */
    default <T> T migrating(Sql sql, Duration lockTimeout, Sql.Work<T> work) throws SQLException {
        return work.in(sql);
    }

    /** What an application holds while it creates its tables. Only an embedded database needs a shared one. */
    default Object migrationMonitor() {
        return new Object();
    }

    /** Whether an attempt at a migration failed only because a table was in use. */
    default boolean isLockTimeout(SQLException failure) {
        return false;
    }

    /** Checks privileges and takes locks before the scripts run on existing tables, from a version on. */
    default void prepareUpgrade(Connection connection, Scripts scripts, int first) throws SQLException {}

    /** Runs a statement of a script after the first. If DDL cannot be rolled back, an earlier attempt may have run it. */
    default void upgrade(Sql sql, String statement) throws SQLException {
        sql.execute(statement);
    }

    /** Puts the names into a DDL statement. */
    default String definition(Names names, String sql) {
        return names.in(sql);
    }

    /** An expression for a time column in whole seconds since 1970. */
    default String epochSeconds(String column) {
        return "CAST(EXTRACT(EPOCH FROM " + column + ") AS bigint)";
    }
}
