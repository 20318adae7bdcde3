package org.eeoutbox.cli;

import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.Scripts;
import org.jspecify.annotations.NullMarked;

/**
 * How a database's tables compare with this release.
 *
 * @param problem why an application would reject the tables, or which of their rows are missing
 */
@NullMarked
record SchemaStatus(String database, int version, int latest, Optional<String> problem) {

    /** Runs the application's own startup check, after the pending scripts if {@code migrate} is set. */
    static SchemaStatus check(Connection connection, Scripts scripts, boolean migrate) throws SQLException {
        Migrations migrations = new Migrations(connection, scripts.dialect(), scripts.names());
        Optional<String> problem = migrations.check(migrate, ".");
        if (problem.isEmpty()) {
            problem = migrations.missingRows();
        } else {
            problem = Optional.of(OtherSchemas.find(connection, scripts.dialect(), scripts.names())
                    .map(OtherSchemas::text)
                    .orElse(problem.get()));
        }
        return new SchemaStatus(scripts.dialect().name(), scripts.installed(connection), scripts.latest(), problem);
    }

    int exitCode() {
        return problem.isEmpty() ? 0 : Outboxctl.NOT_DONE;
    }

    String text() {
        return problem.orElse("Schema version " + version
                + (version > latest
                        ? " is newer than this release's " + latest + ", and compatible."
                        : " is up to date."));
    }

    JsonObjectBuilder json() {
        return jsonp().createObjectBuilder()
                .add("database", database)
                .add("version", version)
                .add("latest", latest)
                .add("upToDate", problem.isEmpty())
                .add("problem", problem.<JsonValue>map(jsonp()::createValue).orElse(JsonValue.NULL));
    }
}
