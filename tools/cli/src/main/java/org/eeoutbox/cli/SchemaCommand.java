package org.eeoutbox.cli;

import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** Groups the commands for the tables. */
@NullMarked
@Command(
        name = "schema",
        description = "Print, migrate or check the outbox tables.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {SchemaPrintCommand.class, SchemaMigrateCommand.class, SchemaStatusCommand.class})
final class SchemaCommand {}
