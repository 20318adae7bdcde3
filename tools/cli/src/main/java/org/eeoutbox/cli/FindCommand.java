package org.eeoutbox.cli;

import java.util.Optional;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.OutboxOperations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists events. */
@Command(name = "find", description = "List events that match all given filters.", usageHelpAutoWidth = true)
final class FindCommand extends DatabaseCommand {

    @Option(
            names = "--state",
            paramLabel = "STATE",
            defaultValue = "quarantined",
            description = "pending, waiting, quarantined (default) or published.")
    private EventState state;

    @Mixin
    private CriteriaOptions criteria;

    @Option(names = "--limit", defaultValue = "50", paramLabel = "N", description = "Page size. Default: 50.")
    private int limit;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue from the previous page's cursor.")
    private String after;

    @Override
    CriteriaOptions criteria() {
        return criteria;
    }

    @Override
    boolean suitsParkedEvents() {
        return true;
    }

    /** A script's JSON keeps its rows. The history has each parked event a second time. */
    @Override
    void check() {
        if (!isJson() && state != EventState.PUBLISHED) {
            criteria.includeParked();
        }
    }

    @Override
    int run(OutboxOperations operations, Report report) {
        report.page(Names.of(state), inspection().events(criteria.in(state), limit, Optional.ofNullable(after)));
        return 0;
    }
}
