package org.eeoutbox.cli;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.CatchUpReport;
import org.eeoutbox.operations.DiscardReport;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Page;

/** How results are written to standard output. */
interface Report {

    void page(String kind, Page<ListedEvent> page);

    /** JSON is always whole. */
    void details(Finder.Found found, Optional<EventContent> content, boolean whole);

    void outcomes(List<Outcome> outcomes, boolean dryRun);

    /** The command has explained {@code affected} on standard error before it began, so only JSON repeats it. */
    void bulk(BulkOutcome outcome, List<AffectedConsumers> affected, boolean dryRun);

    void catchUp(CatchUpReport result, boolean dryRun);

    void discard(DiscardReport result, boolean dryRun);
}
