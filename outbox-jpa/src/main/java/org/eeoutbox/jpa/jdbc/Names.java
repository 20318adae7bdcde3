package org.eeoutbox.jpa.jdbc;

import org.jspecify.annotations.Nullable;

/** Maps the names of the DDL scripts, such as {@code outbox_event}, to the configured ones. */
public interface Names {

    /** Where the tables are; {@code null} for the connection's current schema. */
    @Nullable
    String schema();

    /** Whether table names are quoted; otherwise the database chooses their case. */
    boolean areQuoted();

    /** Puts the configured names into a statement. */
    String in(String sql);

    /** Like {@link #in}, but leaves constraints and indexes unqualified. */
    String inDefinition(String sql, char quote);

    /** The name of a table or index as the catalog lists it. */
    String value(String relation);
}
