package org.eeoutbox.jpa.jdbc;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Binds portable SQL to one database and one set of tables. Thread-safe. */
public final class SqlContext {

    // Statements with value lists come in any number of shapes, so the cache is bounded.
    private static final int MAX_CACHED = 500;
    private static final int MAX_CACHED_LENGTH = 4_000;

    private final Syntax syntax;
    private final Names names;
    private final Map<String, String> texts = new ConcurrentHashMap<>();

    public SqlContext(Syntax syntax, Names names) {
        this.syntax = syntax;
        this.names = names;
    }

    public Syntax syntax() {
        return syntax;
    }

    /** An executor on a connection that stays the caller's to close. */
    public Sql on(Connection connection) {
        return new Sql(connection, syntax, this::text, 0);
    }

    /** An executor that translates statements and passes them on. */
    public CallerSql through(CallerSql target) {
        return new CallerSql() {
            @Override
            public List<Object[]> query(String sql, Object... parameters) {
                return target.query(text(sql), parameters);
            }

            @Override
            public int update(String sql, Object... parameters) {
                return target.update(text(sql), parameters);
            }
        };
    }

    /** The text to prepare for a portable statement. */
    public String text(String sql) {
        if (sql.length() > MAX_CACHED_LENGTH) {
            return syntax.text(names, sql);
        }
        if (texts.size() > MAX_CACHED) {
            texts.clear();
        }
        return texts.computeIfAbsent(sql, portable -> syntax.text(names, portable));
    }
}
