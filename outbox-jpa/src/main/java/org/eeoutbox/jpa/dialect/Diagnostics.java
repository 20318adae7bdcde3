package org.eeoutbox.jpa.dialect;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;

/**
 * The database-specific checks of {@code outboxctl doctor}, registered for {@link ServiceLoader}. They run in
 * auto-commit mode and change nothing. They never report another session's SQL, which may hold a payload. The console runs
 * those of privileges too, in a transaction.
 */
@NullMarked
public interface Diagnostics {

    static Diagnostics of(Dialect dialect) {
        return ServiceLoader.load(Diagnostics.class, Diagnostics.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(diagnostics -> diagnostics.supports(dialect))
                .findFirst()
                .orElseThrow(() -> new OutboxConfigurationException("There are no checks for " + dialect.name() + "."));
    }

    boolean supports(Dialect dialect);

    /** Whether the session has a privilege that roles.sql grants. The default suits a database without that script. */
    default boolean isGranted(Sql sql, String privilege, String relation) throws SQLException {
        return true;
    }

    /**
     * Whether the session has a privilege on one column that roles.sql grants. The default suits a database without
     * that script.
     */
    default boolean isGranted(Sql sql, String privilege, String table, String column) throws SQLException {
        return true;
    }

    /** Whether roles.sql has set a role up for these tables, but without a privilege; {@code false} if the session cannot tell. */
    default boolean roleLacks(Sql sql, String role, RolePrivilege privilege) throws SQLException {
        return false;
    }

    /** Finds out whether a relay with this session's user cannot update the tables' statistics, and no grant would help. */
    default List<Finding> statistics(Sql sql) throws SQLException {
        return List.of();
    }

    /** Finds missing history indexes of schema version 3. */
    default List<Finding> indexes(Sql sql, Dialect dialect, Names names) throws SQLException {
        List<Finding> findings = new ArrayList<>();
        for (String index : List.of("outbox_published_id", "outbox_published_aggregate")) {
            if (!dialect.exists(sql.connection(), names, index)) {
                findings.add(Finding.warning(
                        "The index " + names.value(index) + " is missing, so look-ups scan history.",
                        "Create it as shown by 'outboxctl schema print --from-version 2'."));
            }
        }
        return findings;
    }

    /** Finds server settings that conflict with READ COMMITTED. */
    default List<Finding> isolation(Sql sql) throws SQLException {
        return List.of();
    }

    /** The catalog's estimate of a table's rows, which needs no SELECT on it; 0 if this user gets none. */
    default long estimatedRows(Sql sql, Names names, String table) throws SQLException {
        return 0;
    }

    /** Finds settings with which a crash loses commits. */
    List<Finding> durability(Sql sql) throws SQLException;

    /** Finds transactions that have been open for at least this long. */
    List<Finding> transactions(Sql sql, Duration age) throws SQLException;

    /** Finds out whether the server ever ends the transaction of a connection that was silently lost. */
    default List<Finding> timeouts(Sql sql) throws SQLException {
        return List.of();
    }

    /** Finds replication slots that are abandoned, lost or missing. */
    default List<Finding> slots(Sql sql) throws SQLException {
        return List.of();
    }

    /** Finds what would stop a move by logical replication, or reorder events after it. */
    default List<Finding> replication(Sql sql) throws SQLException {
        return List.of();
    }

    static Finding notDurable(String cause, String fix) {
        return Finding.error(cause + ", so a crash can lose committed transactions and their events.", fix);
    }

    static Finding longTransaction(String session, long seconds, String command) {
        return Finding.warning(
                "Session " + session + " has had a transaction open for " + seconds
                        + " s. It can hold locks and delay the cleanup of deleted rows.",
                "Have its owner end it, or roll it back with: " + command);
    }
}
