package org.eeoutbox.cli;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;

/** Puts the configured names into roles.sql. Roles take the prefix, but belong to no schema. */
@NullMarked
final class RolesScript {

    private static final List<String> ROLES =
            List.of("outbox_application", "outbox_relay", "outbox_operator", "outbox_eraser");
    private static final Pattern NAME = Pattern.compile("\\boutbox_\\w+");

    private RolesScript() {}

    /** PostgreSQL's script has semicolons within statements, and the other drivers take one statement at a time. */
    static List<String> statements(Dialect dialect, TableNames tables) {
        String script =
                of(dialect, tables).orElseThrow().replaceAll("(?m)^--.*", "").strip();
        return dialect.name().equals("postgresql") ? List.of(script) : List.of(script.split(";", 0));
    }

    static Optional<String> of(Dialect dialect, TableNames tables) {
        TableNames roles = new TableNames(null, tables.prefix());
        String schemaAccess = tables.schema() != null && dialect.name().equals("postgresql")
                ? "\nGRANT USAGE ON SCHEMA \"" + tables.schema() + "\" TO " + roles.in(String.join(", ", ROLES)) + ";\n"
                : "";
        return new Scripts(dialect, tables)
                .source("roles")
                .map(script -> NAME.matcher(script)
                        .replaceAll(name -> Matcher.quoteReplacement(
                                dialect.definition(ROLES.contains(name.group()) ? roles : tables, name.group()))))
                .map(script -> script + schemaAccess);
    }
}
