package org.eeoutbox.cli;

import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Checks the tables without changing them. */
@NullMarked
@Command(name = "status", description = "Check the tables. Exits with 1 if they are missing, incomplete or outdated.")
final class SchemaStatusCommand extends BaseCommand {

    @Mixin
    private final DatabaseOptions database = new DatabaseOptions();

    @Override
    public Integer call() throws SQLException {
        TableNames names = checkedNames();
        try (Connection connection = database.dataSource(environment(), false).getConnection()) {
            SchemaStatus status = SchemaStatus.check(connection, new Scripts(Dialect.of(connection), names), false);
            out().println(isJson() ? status.json().build().toString() : status.text());
            return status.exitCode();
        }
    }
}
