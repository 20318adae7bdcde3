package org.eeoutbox.cli;

import static java.util.Objects.requireNonNullElse;
import static org.eeoutbox.internal.payload.JsonProviders.jsonp;

import java.util.List;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints DDL without connecting. */
@NullMarked
@Command(name = "print", description = "Print the SQL that creates or upgrades the tables. Does not connect.")
final class SchemaPrintCommand extends BaseCommand {

    @Option(names = "--database", paramLabel = "PRODUCT", description = "postgresql, mariadb, mysql or h2.")
    private @Nullable String database;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Infer the database type from this URL. Default: OUTBOX_URL.")
    private @Nullable String url;

    @Option(
            names = "--from-version",
            paramLabel = "N",
            description = "The version that is already installed. Default: 0, no tables.")
    private int from;

    @Option(names = "--to-version", paramLabel = "N", description = "The target version. Default: the latest.")
    private @Nullable Integer to;

    @Option(
            names = "--roles",
            description = "Print the least-privilege roles instead. Their names start with --prefix.")
    private boolean roles;

    @Override
    public Integer call() {
        Dialect dialect = dialect();
        TableNames names = checkedNames();
        String sql = roles ? roles(dialect, names) : tables(new Scripts(dialect, names));
        out().println(
                        isJson()
                                ? jsonp().createObjectBuilder()
                                        .add("database", dialect.name())
                                        .add("sql", sql)
                                        .build()
                                        .toString()
                                : sql.stripTrailing());
        if (out().checkError()) {
            tell("outboxctl: cannot write to standard output; the script is incomplete");
            return Outboxctl.NOT_DONE;
        }
        return 0;
    }

    private Dialect dialect() {
        String address = url == null ? environment().get("OUTBOX_URL") : url;
        String name = database == null && address != null
                ? new DatabaseUrl(address).database()
                : DatabaseUrl.databaseName(requireNonNullElse(database, ""));
        List<Dialect> all = Dialect.all();
        return all.stream()
                .filter(dialect -> dialect.name().equals(name))
                .findFirst()
                .orElseThrow(() -> bad("set --database to one of "
                        + all.stream().map(Dialect::name).sorted().toList()));
    }

    private String tables(Scripts scripts) {
        int latest = scripts.latest();
        int target = to == null ? latest : to;
        if (from < 0 || from > target || target > latest) {
            throw bad("--from-version and --to-version must be between 0 and " + latest + ", in ascending order");
        }
        StringBuilder sql = new StringBuilder();
        if (scripts.names().schema() != null) {
            sql.append("-- The schema ").append(scripts.names().schema()).append(" must exist.\n");
        }
        for (int version = from + 1; version <= target; version++) {
            sql.append("-- EE Outbox schema version ").append(version).append("\n\n");
            scripts.statements(version)
                    .forEach(statement -> sql.append(statement).append(";\n\n"));
        }
        return sql.toString();
    }

    private String roles(Dialect dialect, TableNames names) {
        if (from != 0 || to != null) {
            throw bad("--roles always covers the latest version; omit --from-version and --to-version");
        }
        return RolesScript.of(dialect, names).orElseThrow(() -> bad("there is no roles script for " + dialect.name()));
    }
}
