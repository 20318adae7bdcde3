package org.eeoutbox.cli;

import jakarta.json.Json;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.MigrationAttempts;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.schema.VersionRows;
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
            Result result = migrate(connection, scripts);
            SchemaStatus status = result.status();
            List<Integer> applied = IntStream.rangeClosed(result.before() + 1, status.version())
                    .boxed()
                    .toList();
            if (isJson()) {
                out().println(status.json()
                        .add("applied", Json.createArrayBuilder(applied))
                        .build());
            } else {
                applied.forEach(version -> out().println("Applied version " + version + "."));
                out().println(status.text());
            }
            if (result.before() > 0
                    && !applied.isEmpty()
                    && scripts.source("roles").isPresent()) {
                tell("If you use the database roles, run the SQL from 'outboxctl schema print --roles' again.");
            }
            return status.exitCode();
        }
    }

    private record Result(int before, SchemaStatus status) {}

    private Result migrate(Connection connection, Scripts scripts) throws SQLException {
        boolean atomic = !connection.getMetaData().dataDefinitionCausesTransactionCommit();
        lock(Sql.verbatim(connection), scripts.dialect().name());
        int found = VersionRows.read(connection, scripts).version();
        try {
            return new MigrationAttempts(connection, scripts.dialect())
                    .run(
                            // Between atomic attempts another run may finish. Otherwise the progress is this run's own.
                            sql -> new Result(
                                    atomic
                                            ? VersionRows.read(connection, scripts)
                                                    .version()
                                            : found,
                                    SchemaStatus.check(connection, scripts, true)),
                            this::keepWaiting);
        } catch (SQLException e) {
            String state = e.getSQLState() == null ? "" : " (SQLState " + e.getSQLState() + ")";
            String consequence = atomic
                    ? "Nothing was changed."
                    : "This database cannot roll back DDL. If a second run does not continue, take the remaining"
                            + " statements from 'outboxctl schema print'.";
            throw new OutboxStoreException(
                    "The migration failed" + state + ": " + e.getMessage() + "\nCheck that the user owns the schema. "
                            + consequence,
                    e);
        }
    }

    private boolean keepWaiting(int failedAttempts) {
        if (failedAttempts == 2) {
            tell("Waiting for a long transaction that uses the outbox tables, such as a dump or another"
                    + " migration. The application keeps running, and it is safe to interrupt this command.");
        }
        return true;
    }

    /** Serializes concurrent runs until the connection closes. On PostgreSQL each attempt takes a lock by itself. */
    private static void lock(Sql sql, String database) throws SQLException {
        if (Set.of("mysql", "mariadb").contains(database)
                && !sql.allowing(
                                Duration.ofHours(2), slow -> slow.strings("SELECT GET_LOCK('outboxctl migrate', 3600)"))
                        .contains("1")) {
            throw new OutboxStoreException("Timed out waiting for another migration. Retry when it has finished.");
        }
    }
}
