package org.eeoutbox.jpa.schema;

import java.sql.Connection;
import java.sql.SQLException;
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

    /** An expression on outbox_schema that differs between the table and a copy, but not between replicas. */
    default String place(Names names) {
        return "''";
    }

    default void createSchema(Sql sql, String schema) throws SQLException {
        sql.execute("CREATE SCHEMA \"" + schema + '"');
    }

    /** Puts the names into a DDL statement. */
    default String definition(Names names, String sql) {
        return names.in(sql);
    }
}
