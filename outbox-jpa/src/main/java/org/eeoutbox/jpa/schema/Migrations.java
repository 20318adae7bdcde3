package org.eeoutbox.jpa.schema;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;

/** Compares the tables with the schema version of this release, and runs the DDL scripts. */
public record Migrations(Connection connection, SchemaDialect dialect, Names names) {

    /** The versions, from 1: the tables and indexes to look for that the script of each adds. */
    private static final List<List<String>> VERSIONS = List.of(
            List.of(
                    "outbox_schema",
                    "outbox_event",
                    "outbox_event_claim",
                    "outbox_aggregate",
                    "outbox_channel",
                    "outbox_shard",
                    "outbox_blocked",
                    "outbox_waiting",
                    "outbox_quarantine",
                    "outbox_published",
                    "outbox_audit",
                    "outbox_inbox"),
            List.of("outbox_inbox_sequence"));

    private static final int VERSION = VERSIONS.size();

    /**
     * Checks the tables. A later version than ours is fine, since versions only add.
     *
     * @param create whether to run the scripts that are due
     * @param alternatives ends the advice for a database without any tables
     * @return what is wrong and how to fix it; empty if the tables fit
     */
    public Optional<String> check(boolean create, String alternatives) throws SQLException {
        int version = 0;
        if (dialect.exists(connection, names, "outbox_schema")) {
            version = Sql.verbatim(connection)
                    .first(row -> row.getInt(1), dialect.text(names, "SELECT MAX(version) FROM outbox_schema"))
                    .orElse(0);
        } else if (!missing(1).equals(VERSIONS.get(0))) {
            return incomplete(1);
        }
        if (version < VERSION && create) {
            create(version + 1);
            version = VERSION;
        }
        Optional<String> incomplete = incomplete(Math.min(version, VERSION));
        return incomplete.isPresent() || version >= VERSION ? incomplete : Optional.of(outdated(version, alternatives));
    }

    private Optional<String> incomplete(int upTo) throws SQLException {
        for (int version = 1; version <= upTo; version++) {
            List<String> missing = missing(version);
            if (!missing.isEmpty()) {
                return Optional.of(lacks(missing) + ". Make them as they stand in " + scripts(version, version) + ".");
            }
        }
        return Optional.empty();
    }

    private List<String> missing(int version) throws SQLException {
        List<String> missing = new ArrayList<>();
        for (String relation : VERSIONS.get(version - 1)) {
            if (!dialect.exists(connection, names, relation)) {
                missing.add(relation);
            }
        }
        return missing;
    }

    private String lacks(List<String> relations) {
        return "The database lacks " + names.in(String.join(", ", relations));
    }

    private String outdated(int version, String alternatives) {
        String found = version == 0
                ? lacks(VERSIONS.get(0))
                : "The outbox tables have schema version " + version + "; this release needs " + VERSION;
        return found + ". Run " + scripts(version + 1, VERSION) + " as the owner of the schema"
                + (version == 0 ? alternatives : "; nodes of older releases go on working with it.");
    }

    private String scripts(int first, int last) {
        String example = names.in("outbox_event");
        return IntStream.rangeClosed(first, last).mapToObj(this::script).collect(Collectors.joining(", then "))
                + " from outbox-jpa's jar"
                + (example.equals("outbox_event") ? "" : ", with names such as " + example + ",");
    }

    private String script(int version) {
        return "META-INF/outbox/ddl/" + dialect.name() + "/v" + version + ".sql";
    }

    private void create(int first) throws SQLException {
        Sql sql = Sql.verbatim(connection);
        String schema = names.schema();
        // IF NOT EXISTS may need the privilege to create schemas even when there is nothing to create.
        if (schema != null && !sql.exists("SELECT 1 FROM information_schema.schemata WHERE schema_name = ?", schema)) {
            dialect.createSchema(sql, schema);
        }
        for (int version = first; version <= VERSION; version++) {
            for (String statement : statements(script(version))) {
                sql.execute(dialect.definition(names, statement));
            }
        }
    }

    /** A statement ends with a semicolon at the end of a line. */
    private List<String> statements(String script) {
        try (InputStream in = requireNonNull(dialect.getClass().getResourceAsStream("/" + script), script)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("--"))
                    .collect(Collectors.joining("\n"));
            return List.of(text.split(";\\s*(\n|$)"));
        } catch (IOException e) {
            throw new OutboxConfigurationException("The script " + script + " cannot be read.", e);
        }
    }
}
