package org.eeoutbox.cli;

import static java.util.Objects.requireNonNull;

import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.jpa.store.TableNames;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What every command has: the table names, an output format and the process's streams. */
@NullMarked
abstract class BaseCommand implements Callable<Integer> {

    enum Format {
        TABLE,
        JSON
    }

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--schema",
            paramLabel = "NAME",
            description = "The application's outbox.table.schema. Default: the connection's schema.")
    private @Nullable String schema;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "The application's outbox.table.prefix. Default: outbox_")
    private String prefix = TableNames.DEFAULT.prefix();

    @Option(names = "--output", paramLabel = "FORMAT", description = "table (default) or json.")
    private Format format = Format.TABLE;

    final TableNames names() {
        return new TableNames(schema, prefix);
    }

    /** What a suggested command needs to reach the same tables; empty, or with a leading space. */
    final String tableOptions() {
        return (schema == null ? "" : " --schema=" + ShellWord.of(schema))
                + (prefix.equals(TableNames.DEFAULT.prefix()) ? "" : " --prefix=" + ShellWord.of(prefix));
    }

    /** The names, with an invalid one reported as a usage error. */
    final TableNames checkedNames() {
        try {
            return names();
        } catch (OutboxConfigurationException e) {
            throw bad("invalid --schema or --prefix: " + e.getMessage());
        }
    }

    final boolean isJson() {
        return format == Format.JSON;
    }

    final Map<String, String> environment() {
        return ((Outboxctl) requireNonNull(spec).root().userObject()).environment();
    }

    final CommandSpec spec() {
        return requireNonNull(spec);
    }

    final PrintWriter out() {
        return requireNonNull(spec).commandLine().getOut();
    }

    final void tell(String line) {
        requireNonNull(spec).commandLine().getErr().println(line);
    }

    final ParameterException bad(String message) {
        return new ParameterException(requireNonNull(spec).commandLine(), message);
    }
}
