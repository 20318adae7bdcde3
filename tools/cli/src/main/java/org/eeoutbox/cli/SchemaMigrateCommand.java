package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
import picocli.CommandLine.Option;

/** Runs the pending DDL scripts. */
@NullMarked
@Command(
        name = "migrate",
        description =
                "Create or upgrade the tables, and create --schema if needed. Run it as the schema's owner. Safe to repeat.")
final class SchemaMigrateCommand extends BaseCommand {

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Option(
            names = "--roles",
            description = "Also create the database roles if they are missing, and grant them their privileges.")
    private boolean roles;

    @Override
    public Integer call() throws SQLException {
        TableNames names = checkedNames();
        try (Connection connection = database.dataSource(environment(), true).getConnection()) {
            Dialect dialect = Dialect.of(connection);
            Scripts scripts = new Scripts(dialect, names);
            if (roles && scripts.source("roles").isEmpty()) {
                throw bad("there is no roles script for " + dialect.name() + "; omit --roles");
            }
            Optional<OtherSchemas> others =
                    names.schema() == null ? OtherSchemas.find(connection, dialect, names) : Optional.empty();
            Result result = migrate(connection, scripts);
            SchemaStatus status = result.status();
            boolean grants = roles && status.exitCode() == 0;
            if (grants) {
                grantRoles(connection, dialect, names);
            }
            List<Integer> applied = IntStream.rangeClosed(result.before() + 1, status.version())
                    .boxed()
                    .toList();
            if (isJson()) {
                out().println(status.json()
                        .add("applied", jsonp().createArrayBuilder(applied))
                        .build());
            } else {
                applied.forEach(version -> out().println("Applied version " + version + "."));
                out().println(status.text());
            }
            if (others.isPresent() && !applied.isEmpty()) {
                tell("This has created a separate outbox. If you meant the existing one, use "
                        + others.get().options() + ", and drop the new tables.");
            }
            if (!applied.isEmpty() && hasFlywayHistory(connection, dialect, names)) {
                tell(
                        "Flyway manages these tables, and its history lacks the versions that were just applied. Before the"
                                + " application starts with their scripts, copy the current OutboxFlyway from examples/migrations,"
                                + " which records them.");
            }
            if (grants) {
                tell("Granted the roles their privileges.");
            } else if (result.before() > 0
                    && !applied.isEmpty()
                    && scripts.source("roles").isPresent()) {
                tell("If you use the database roles, run the SQL from 'outboxctl schema print --roles' again,"
                        + " or repeat this command with --roles.");
            }
            return status.exitCode();
        }
    }

    /** Looks for the history table of the Flyway sample, which supports only the default prefix. */
    private static boolean hasFlywayHistory(Connection connection, Dialect dialect, TableNames names)
            throws SQLException {
        List<String> schemas = dialect.schemasWith(Sql.verbatim(connection), "flyway_outbox_history");
        if (schemas.isEmpty() || names.areQuoted()) {
            return false;
        }
        return schemas.contains(
                names.schema() == null ? dialect.schemaOf(connection, "outbox_schema") : names.schema());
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

    private void grantRoles(Connection connection, Dialect dialect, TableNames names) {
        List<String> statements = RolesScript.statements(dialect, names);
        try {
            new MigrationAttempts(connection, dialect)
                    .run(
                            sql -> {
                                for (String statement : statements) {
                                    sql.execute(statement);
                                }
                                return true;
                            },
                            this::keepWaiting);
        } catch (SQLException e) {
            throw new OutboxStoreException(
                    "The tables are up to date, but granting the roles failed: " + e.getMessage()
                            + "\nHave an administrator run the SQL from 'outboxctl schema print --roles'.",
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
