package org.eeoutbox.cli;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.SchemaDialect;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The schemas that have an outbox, when the one in which outboxctl looks has none. An operator's default schema often differs from the
 * application's, and a migration there would create a second outbox.
 *
 * @param searched where outboxctl has looked; null if the connection has no current schema
 * @param chosen whether --schema has named it
 */
@NullMarked
record OtherSchemas(@Nullable String searched, boolean chosen, List<String> found) {

    /** There may be a schema for each of thousands of tenants. */
    private static final int NAMED = 5;

    /** Empty if the tables are where outboxctl looks, or if this user can see them nowhere. */
    static Optional<OtherSchemas> find(Connection connection, SchemaDialect dialect, Names names) throws SQLException {
        if (dialect.exists(connection, names, "outbox_schema") || dialect.exists(connection, names, "outbox_channel")) {
            return Optional.empty();
        }
        String searched = names.schema();
        if (searched == null) {
            searched = connection.getMetaData().supportsSchemasInTableDefinitions()
                    ? connection.getSchema()
                    : connection.getCatalog();
        }
        List<String> found = dialect.schemasWith(Sql.verbatim(connection), names.value("outbox_schema")).stream()
                .sorted()
                .toList();
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new OtherSchemas(searched, names.schema() != null, found));
    }

    /** Opens the outbox. If that fails because the tables are in another schema, the error names that schema. */
    static <T> T namedOnFailure(DataSource source, Names names, Supplier<T> opening) {
        try {
            return opening.get();
        } catch (OutboxConfigurationException unusable) {
            try (Connection connection = source.getConnection()) {
                Optional<OtherSchemas> others = find(connection, Dialect.of(connection), names);
                if (others.isPresent()) {
                    throw new OutboxConfigurationException(others.get().text());
                }
            } catch (SQLException e) {
                unusable.addSuppressed(e);
            }
            throw unusable;
        }
    }

    String problem() {
        return Texts.lines("The database lacks the outbox's tables in "
                + (searched == null ? "the connection's schema" : "the schema '" + searched + "'")
                + ", but has them in "
                + (found.size() == 1 ? "'" + found.get(0) + "'." : found.size() + " other schemas."));
    }

    /** A schema that was named on purpose may be a new tenant's or another application's. */
    String fix() {
        return "Use " + options() + "."
                + (chosen
                        ? " Only for a separate outbox, run 'outboxctl schema migrate' with your present options."
                        : "");
    }

    String text() {
        return problem() + " " + fix();
    }

    String options() {
        String first = found.stream()
                .limit(NAMED)
                .map(schema -> "--schema " + ShellWord.of(schema))
                .collect(Collectors.joining(" or "));
        return Texts.lines(found.size() > NAMED ? first + ", or one of " + (found.size() - NAMED) + " more" : first);
    }
}
