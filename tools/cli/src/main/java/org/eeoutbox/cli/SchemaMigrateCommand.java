package org.eeoutbox.cli;

import jakarta.json.Json;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the pending DDL scripts. */
@NullMarked
@Command(
        name = "migrate",
        description =
                "Create or upgrade the tables, and create --schema if needed. Run it as the schema's owner. Safe to repeat.",
        usageHelpAutoWidth = true)
final class SchemaMigrateCommand extends BaseCommand {

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Override
    public Integer call() throws SQLException {
        TableNames names = checkedNames();
        try (Connection connection = database.dataSource(environment(), true).getConnection()) {
            Scripts scripts = new Scripts(Dialect.of(connection), names);
            // A run that waited for the lock must see what its predecessor committed.
            if (!scripts.dialect().beginReadCommitted(connection)) {
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
                connection.setAutoCommit(false);
            }
            lock(Sql.verbatim(connection), scripts.dialect().name());
            int before = scripts.installed(connection);
            SchemaStatus status = migrate(connection, scripts);
            connection.commit();
            List<Integer> applied =
                    IntStream.rangeClosed(before + 1, status.version()).boxed().toList();
            if (isJson()) {
                out().println(status.json()
                        .add("applied", Json.createArrayBuilder(applied))
                        .build());
            } else {
                applied.forEach(version -> out().println("Applied version " + version + "."));
                out().println(status.text());
            }
            return status.exitCode();
        }
    }

    /** Serializes concurrent runs, such as the init containers of several pods. Disconnecting releases the lock. */
    private static void lock(Sql sql, String database) throws SQLException {
        if (database.equals("postgresql")) {
            sql.execute("SELECT pg_advisory_xact_lock(hashtext('outboxctl migrate'))");
        } else if (Set.of("mysql", "mariadb").contains(database)
                && !sql.strings("SELECT GET_LOCK('outboxctl migrate', 3600)").contains("1")) {
            throw new OutboxStoreException("Timed out waiting for another migration. Retry when it has finished.");
        }
    }

    private static SchemaStatus migrate(Connection connection, Scripts scripts) throws SQLException {
        String consequence = connection.getMetaData().dataDefinitionCausesTransactionCommit()
                ? "This database cannot roll back DDL. If some statements ran, take the rest from 'outboxctl schema print'."
                : "Nothing was changed.";
        try {
            return SchemaStatus.check(connection, scripts, true);
        } catch (SQLException e) {
            throw new OutboxStoreException(
                    "The migration failed (SQLState " + e.getSQLState() + "): " + e.getMessage()
                            + "\nCheck that the user owns the schema. " + consequence,
                    e);
        }
    }
}
