package org.eeoutbox.cli;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlContext;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.schema.VersionRows;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;

/** Runs the checks on one connection. A check that fails does not stop the others. */
@NullMarked
final class Doctor {

    private interface Check {
        List<Finding> run() throws SQLException;
    }

    private final Dialect dialect;
    private final Diagnostics diagnostics;
    private final TableNames names;
    private final Scripts scripts;
    private final Sql sql;

    Doctor(Connection connection, TableNames names) throws SQLException {
        this.dialect = Dialect.of(connection);
        this.diagnostics = Diagnostics.of(dialect);
        this.names = names;
        this.scripts = new Scripts(dialect, names);
        this.sql = new SqlContext(dialect, names).on(connection).withTimeout(30);
    }

    /** Returns the findings by check, in the order in which to fix them. */
    Map<String, List<Finding>> examine(
            List<PrivilegeCheck.Role> roles, Duration transactionAge, Supplier<DiagnosedOverview> overview)
            throws SQLException {
        PrivilegeCheck privileges = new PrivilegeCheck(sql, scripts, diagnostics);
        Map<String, List<Finding>> results = new LinkedHashMap<>();
        results.put("schema", attempt(this::schema));
        results.put("indexes", attempt(from(3, () -> diagnostics.indexes(sql, dialect, names))));
        results.put("privileges", attempt(() -> privileges.run(roles)));
        results.put("isolation", attempt(this::isolation));
        results.put("durability", attempt(() -> diagnostics.durability(sql)));
        results.put("transactions", attempt(() -> diagnostics.transactions(sql, transactionAge)));
        results.put("timeouts", attempt(() -> diagnostics.timeouts(sql)));
        results.put("slots", attempt(from(1, () -> diagnostics.slots(sql))));
        results.put("replication", attempt(from(1, () -> diagnostics.replication(sql))));
        results.put(
                "unread",
                attempt(from(
                        scripts.latest(),
                        () -> diagnostics.isGranted(sql, "SELECT", "outbox_event")
                                ? new UnreadCheck(sql).run(overview.get())
                                : List.of(Finding.skipped(
                                        "This user lacks the privilege to read events.",
                                        "Run 'outboxctl doctor' as a user with the operator role.")))));
        results.put("retention", attempt(from(2, () -> new RetentionCheck(sql, diagnostics, names).run())));
        return results;
    }

    private Check from(int version, Check check) {
        return () -> scripts.installed(sql.connection()) >= version
                ? check.run()
                : List.of(Finding.skipped(
                        "This check needs schema version " + version + ".",
                        "Fix what the check 'schema' reports first."));
    }

    private List<Finding> attempt(Check check) throws SQLException {
        try {
            return check.run();
        } catch (SQLException | OutboxStoreException | OutboxConfigurationException e) {
            if (!sql.connection().isValid(5)) {
                throw e;
            }
            return List.of(Finding.warning(
                    "The check failed: " + e.getMessage(),
                    "Fix the schema and privileges, or end the session that locks the tables, then retry."));
        }
    }

    private List<Finding> schema() throws SQLException {
        Optional<OtherSchemas> others = OtherSchemas.find(sql.connection(), dialect, names);
        if (others.isPresent()) {
            return List.of(Finding.error(others.get().problem(), others.get().fix()));
        }
        VersionRows rows = VersionRows.read(sql.connection(), scripts);
        Optional<String> missingRows = rows.problem(names);
        if (rows.lost() && missingRows.isPresent()) {
            return List.of(Finding.error(missingRows.get(), rows.fix()));
        }
        Optional<String> problem = new Migrations(sql.connection(), dialect, names).check(false, ".");
        if (problem.isPresent()) {
            return List.of(Finding.error(
                    problem.get(), "First check --url, --schema, --prefix and that this user may see the tables."));
        }
        return missingRows.stream()
                .map(missing -> Finding.warning(missing + " Some features do not work without them.", rows.fix()))
                .toList();
    }

    private List<Finding> isolation() throws SQLException {
        List<Finding> findings = new ArrayList<>(diagnostics.isolation(sql));
        String fix = "Make READ COMMITTED the default, unless the application's connection pools set it themselves.";
        String problem = "This user's default isolation level is not READ COMMITTED. ";
        try {
            dialect.requireReadCommitted(sql.connection());
            if (dialect.advice(sql.connection()).isPresent()) {
                String effect = sql.connection().getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED
                        ? "Transactions can read changes that are later rolled back."
                        : "Concurrent transactions of one aggregate are rolled back.";
                findings.add(Finding.warning(problem + effect, fix));
            }
        } catch (OutboxConfigurationException e) {
            findings.add(Finding.warning(problem + "The relay rejects such connections.", fix));
        }
        return findings;
    }
}
