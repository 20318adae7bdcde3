package org.eeoutbox.cli;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.operations.BulkOutcome;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.ParkedEvent;

/** How results are written to standard output. */
interface Report {

    void page(String kind, EventPage page);

    /** For a parked copy, {@code view} describes its original. */
    void details(
            EventDetails details,
            List<ParkedEvent> parked,
            Optional<String> stackTrace,
            Optional<EventView> view,
            Optional<EventContent> content);

    void outcomes(List<Outcome> outcomes, boolean dryRun);

    void bulk(BulkOutcome outcome, boolean dryRun);
}
