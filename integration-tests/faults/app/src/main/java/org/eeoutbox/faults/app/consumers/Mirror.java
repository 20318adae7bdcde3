package org.eeoutbox.faults.app.consumers;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.faults.app.Posting;

/** A well-behaved consumer without the inbox, so that every repeated or stale call leaves a row. */
@ApplicationScoped
public class Mirror {

    @Inject
    @SuppressWarnings("NullAway.Init")
    Effects effects;

    /** Processes one event of the ledger. */
    @Incoming("ledger")
    @Transactional
    public void copy(Posting.Line entry, EventMetadata unused) {
        effects.insert("mirror", entry, "succeed");
    }
}
