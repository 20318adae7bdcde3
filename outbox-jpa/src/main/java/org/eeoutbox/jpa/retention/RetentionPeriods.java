package org.eeoutbox.jpa.retention;

import java.time.Duration;
import java.util.Optional;
import org.eeoutbox.internal.config.Setting;

/**
 * How long rows are kept that nobody waits for.
 *
 * @param published of outbox_published; zero if there is no history
 * @param audit of outbox_audit
 * @param inbox of outbox_inbox, and of outbox_inbox_sequence for aggregates without new events
 * @param counters of idle rows of outbox_aggregate; empty to keep them forever
 */
public record RetentionPeriods(Duration published, Duration audit, Duration inbox, Optional<Duration> counters) {

    public static final String COUNTERS_KEY = Setting.AGGREGATE_RETENTION.key();

    /** Keeps counters forever. */
    public RetentionPeriods(Duration published, Duration audit, Duration inbox) {
        this(published, audit, inbox, Optional.empty());
    }
}
