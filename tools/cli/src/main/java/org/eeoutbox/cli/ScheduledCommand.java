package org.eeoutbox.cli;

import java.util.Optional;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists scheduled events. */
@NullMarked
@Command(name = "scheduled", description = "List events that are stored for a later time, the next one first.")
final class ScheduledCommand extends DatabaseCommand {

    @Mixin
    private CriteriaOptions criteria = new CriteriaOptions();

    @Option(names = "--limit", defaultValue = "50", paramLabel = "N", description = "Page size. Default: 50.")
    private int limit;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue from the previous page's cursor.")
    private @Nullable String after;

    @Override
    CriteriaOptions criteria() {
        return criteria;
    }

    @Override
    int run(OutboxOperations operations, Report report) {
        report.page(
                "scheduled",
                inspection().events(criteria.in(EventState.WAITING).scheduled(), limit, Optional.ofNullable(after)));
        return 0;
    }
}
