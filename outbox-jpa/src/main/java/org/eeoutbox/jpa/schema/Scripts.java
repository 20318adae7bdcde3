package org.eeoutbox.jpa.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;

/** The DDL scripts of one database. */
public record Scripts(SchemaDialect dialect, Names names) {

    /** The highest schema version that has a script. */
    public int latest() {
        int version = 1;
        while (source("v" + (version + 1)).isPresent()) {
            version++;
        }
        return version;
    }

    /** The highest version whose script has run to its end; 0 if none has. */
    public int installed(Connection connection) throws SQLException {
        if (!dialect.exists(connection, names, "outbox_schema")) {
            return 0;
        }
        return Sql.verbatim(connection)
                .first(row -> row.getInt(1), dialect.text(names, "SELECT MAX(version) FROM outbox_schema"))
                .orElse(0);
    }

    /** A version's statements, with the configured names. Each ends at a semicolon at the end of a line. */
    public List<String> statements(int version) {
        String text = source("v" + version)
                .orElseThrow()
                .lines()
                .filter(line -> !line.startsWith("--"))
                .collect(joining("\n"));
        return Stream.of(text.split(";\\s*(\n|$)"))
                .map(statement -> dialect.definition(names, statement.strip()))
                .toList();
    }

    /** The text of a script such as "v1" or "roles", with the default names; empty if there is none. */
    public Optional<String> source(String name) {
        String path = "/META-INF/outbox/ddl/" + dialect.name() + "/" + name + ".sql";
        try (InputStream in = dialect.getClass().getResourceAsStream(path)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new OutboxConfigurationException("Cannot read the script " + path + ".", e);
        }
    }
}
