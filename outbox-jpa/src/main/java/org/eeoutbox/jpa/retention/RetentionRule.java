package org.eeoutbox.jpa.retention;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * One retention setting of one application, recorded for all that share the tables.
 *
 * @param subject a channel, the class of an archive, or empty
 * @param millis the period; for an archive, the time since 1970 up to which it has the history
 * @param seenAt when the application last recorded the rule, by the database's clock
 */
@NullMarked
public record RetentionRule(String application, Kind kind, String subject, long millis, Instant seenAt) {

    /** The period of counters that never expire. */
    static final long FOREVER = Long.MAX_VALUE;

    /** What a rule is about. The keys are stored. */
    public enum Kind {
        HISTORY("outbox.retention"),
        INBOX("outbox.inbox.retention"),
        AUDIT("outbox.audit.retention"),
        COUNTERS(RetentionPeriods.COUNTERS_KEY),
        ARCHIVE("outbox.archive");

        private final String key;

        Kind(String key) {
            this.key = key;
        }

        public String key() {
            return key;
        }
    }

    /** The setting as it is configured, for messages. */
    public String setting() {
        if (kind == Kind.ARCHIVE) {
            return "the archive " + subject;
        }
        return kind.key + "=" + (millis == FOREVER ? "off" : period());
    }

    private String period() {
        Duration period = Duration.ofMillis(millis);
        return period.equals(Duration.ofDays(period.toDays())) ? period.toDays() + "d" : period.toString();
    }
}
