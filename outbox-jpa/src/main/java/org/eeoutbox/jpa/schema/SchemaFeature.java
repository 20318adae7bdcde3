package org.eeoutbox.jpa.schema;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.jdbc.Sql;

/** What the schema versions after the required second one bring. */
public enum SchemaFeature {
    SEQUENCE_FLOORS(3),
    BRIN_HISTORY(4),
    /** The audit's source and sequence of a skipped copy. */
    SKIPPED_COPIES(5),
    /** outbox_consumer, and with it requests to reprocess. */
    CONSUMERS(6),
    STACK_TRACES(6),
    AUDIT_ORIGIN_IDS(6),
    /** outbox_subscription. */
    PAUSES(7),
    AUDIT_OUTCOMES(7),
    CONSUMER_TYPES(7),
    FAILED_CONSUMER(7),
    /** outbox_node and outbox_call. */
    CRASH_JOURNAL(8),
    /** outbox_rollout and outbox_served. */
    ROLLOUTS(8),
    /** outbox_report. */
    REPORTS(9),
    /** outbox_node_consumer, and the reports' bottlenecks and partitions. */
    DESCRIPTIONS(10);

    public final int version;

    SchemaFeature(int version) {
        this.version = version;
    }

    /** Whether its script has run. Ask each time, since tables are migrated while nodes run. */
    public boolean isInstalled(Sql sql) throws SQLException {
        return sql.exists("SELECT 1 FROM outbox_schema WHERE version = ?", version);
    }

    /** Throws {@link OutboxConfigurationException} unless it is installed. The message begins with {@code use}. */
    public void require(Sql sql, String use) throws SQLException {
        if (!isInstalled(sql)) {
            throw new OutboxConfigurationException(neededFor(use));
        }
    }

    /** Says that a use needs its version, and how to install that. */
    public String neededFor(String use) {
        return use + " needs schema version " + version + ". " + Migrations.MIGRATE;
    }

    /**
     * Whether the tables were in use before they got it, so that a release from before it may still be running. A new
     * installation runs all scripts within moments.
     */
    public boolean cameByUpgrade(Sql sql) throws SQLException {
        List<Instant> applied = sql.list(
                row -> Objects.requireNonNull(sql.instant(row, "applied_at")),
                "SELECT applied_at FROM outbox_schema WHERE version IN (1, ?) ORDER BY version",
                version);
        return applied.size() == 2 && applied.get(1).isAfter(applied.get(0).plusSeconds(60));
    }

    /** Returns {@code otherwise} if the schema is too old, or if the roles have not been renewed since its migration. */
    public <T> T ifUsable(Sql sql, Sql.Work<T> work, T otherwise) throws SQLException {
        return isInstalled(sql) ? sql.unlessDenied(work, otherwise) : otherwise;
    }
}
