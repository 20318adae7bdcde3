package org.eeoutbox.faults.app.consumers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.faults.app.Posting;

/** The well-behaved consumer of the second channel, deployed only when there is no broker. */
@ApplicationScoped
public class Archive {

    @Inject
    @SuppressWarnings("NullAway.Init")
    Effects effects;

    /** Processes one note. */
    @Incoming("notes")
    @Idempotent("archive")
    public void archive(Posting.Line entry, EventMetadata event) {
        effects.apply("archive", entry, event);
    }
}
