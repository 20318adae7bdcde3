package org.eeoutbox.jpa.db.postgresql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.dialect.RelayDialect;
import org.eeoutbox.jpa.dialect.RetentionDialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.eeoutbox.jpa.schema.EventColumns;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.jspecify.annotations.Nullable;

/**
 * Removes events that an external reader has confirmed, on PostgreSQL. It remembers what was committed at one look and how
 * long the log was then; once the reader's slot has passed that, exactly those events may go. An event that commits late is
 * not among them, whatever its position.
 */
final class SlotProgress implements RetentionDialect.ReaderProgress {

    private static final System.Logger LOG = Log.named("org.eeoutbox.retention");

    private static final int BATCH = ScheduledEvents.BATCH;
    private static final long LONGEST_RUN_NANOS = 10_000_000_000L;
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    /** Five times Kafka Connect's default interval between offset commits. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

    /**
     * The parts of channels that an external reader reads, also former ones, whose history can be replayed; a channel that is
     * paused is left alone.
     */
    private static final String PARTS =
            "(SELECT s.channel, s.shard FROM outbox_channel c" + " JOIN outbox_shard s ON s.channel = c.channel WHERE "
                    + Publisher.EXTERNAL.condition() + " AND c.paused_since IS NULL) p";

    /** Parameters: the highest position, the oldest transaction that may not have ended. */
    private static final String READ = "ctid = ANY(ARRAY(SELECT e.ctid FROM " + PARTS + " CROSS JOIN LATERAL"
            + " (SELECT ctid FROM outbox_event WHERE channel = p.channel AND shard = p.shard AND position <= ?"
            + " AND age(xmin) > age(CAST(CAST(? AS xid8) AS xid)) ORDER BY position LIMIT " + BATCH + ") e"
            + " LIMIT " + BATCH + "))";

    private static final String CHANNELS = "SELECT channel FROM outbox_channel WHERE " + Publisher.EXTERNAL.condition();

    private static final String DUE = "SELECT 1 FROM " + PARTS + " JOIN outbox_waiting w ON w.channel = p.channel"
            + " AND w.shard = p.shard AND w.available_at <= statement_timestamp() LIMIT 1";

    /** Delayed events enter the log by due time, and all others by position. */
    private static final String PUT_DUE =
            "WITH due AS (DELETE FROM outbox_waiting WHERE id = ANY(ARRAY(SELECT w.id FROM "
                    + PARTS
                    + " CROSS JOIN LATERAL (SELECT id FROM outbox_waiting WHERE channel = p.channel AND shard = p.shard"
                    + " AND available_at <= statement_timestamp() ORDER BY available_at, position LIMIT " + BATCH
                    + ") w LIMIT "
                    + BATCH + ")) RETURNING " + EventColumns.ALL + ", reason, available_at) INSERT INTO outbox_event ("
                    + EventColumns.ALL
                    + ") SELECT " + EventColumns.ALL + " FROM due ORDER BY CASE WHEN reason = '" + Waiting.DELAYED
                    + "' THEN available_at END, position";

    /**
     * A reader confirms what it was given. If something else was logged after the last event, it would not come past that
     * before the next event; this it is given, as a transaction without a row.
     */
    private static final String NUDGE =
            "SELECT pg_logical_emit_message(true, 'outbox', '')" + " WHERE EXISTS (SELECT 1 FROM outbox_event)";

    /**
     * Paused by an operator or by this, they are told apart by the audit, which has a new gap also where the channel was
     * paused before; parameters: whether it is new, the reason.
     */
    private static final String PAUSE = "WITH paused AS (UPDATE outbox_channel"
            + " SET paused_since = COALESCE(paused_since, statement_timestamp())"
            + " WHERE " + Publisher.EXTERNAL.condition() + " AND (paused_since IS NULL OR ?) RETURNING channel)"
            + " INSERT INTO outbox_audit (id, at, actor, action, reason, channel)"
            + " SELECT gen_random_uuid(), statement_timestamp(), 'outbox', 'pause', ?, channel FROM paused";

    private final RelayDialect dialect;
    private final RetentionDialect.Runner transactions;
    private final Sql.Work<Boolean> history;
    private final ReaderSettings reader;
    private final LongSupplier nanoClock;

    private @Nullable ReaderPosition last;
    private @Nullable ReaderPosition unread;
    private long notedAt;
    private boolean nudged;
    private long nextStallWarning;
    private @Nullable String told;

    SlotProgress(
            RelayDialect dialect,
            RetentionDialect.Runner transactions,
            ReaderSettings reader,
            Sql.Work<Boolean> history,
            LongSupplier nanoClock) {
        this.dialect = dialect;
        this.transactions = transactions;
        this.reader = reader;
        this.history = history;
        this.nanoClock = nanoClock;
    }

    /** Later on a missing one is no reason not to start: events are stored, and nothing is removed. */
    @Override
    public void requireReady(Sql sql, Names names) throws SQLException {
        ReaderPosition.look(sql, reader).gapSince(null).ifPresent(reason -> {
            throw new OutboxConfigurationException("An external reader cannot start: " + reason
                    + ". Events stored now would never be published. Run as the table's owner: CREATE"
                    + " PUBLICATION " + reader.publication() + " FOR TABLE "
                    + names.in("outbox_event")
                    + " WITH (publish = 'insert'); and then, as a role with REPLICATION: SELECT pg_create_logical_replication_slot('"
                    + reader.slot()
                    + "', 'pgoutput');");
        });
    }

    @Override
    public void follow() throws SQLException {
        long until = nanoClock.getAsLong() + LONGEST_RUN_NANOS;
        // Nothing that writes to the log, whose end would run away from a reader that has read all.
        ReaderPosition now = transactions.run(sql -> ReaderPosition.look(sql, reader));
        Optional<String> gap = now.gapSince(last);
        if (gap.isPresent()) {
            pause(gap.get());
            unread = null;
            last = now;
            return;
        }
        ReaderPosition before = last;
        last = now;
        told = null;
        for (String channel :
                transactions.run(sql -> ScheduledEvents.dueChannels(sql, dialect, sql.strings(CHANNELS)))) {
            repeat(until, sql -> ScheduledEvents.releaseBatch(sql, dialect, channel));
        }
        if (transactions.run(sql -> sql.exists(DUE))) {
            repeat(until, sql -> sql.update(PUT_DUE));
        }
        if (before != null && now.decoded() == 0 && now.hasPassed(before) && isThere(before)) {
            pause("the slot was recreated before it delivered any transaction");
            unread = null;
            return;
        }
        remove(now, until);
    }

    private void remove(ReaderPosition now, long until) throws SQLException {
        ReaderPosition noted = unread;
        boolean done = false;
        if (noted == null || !noted.server().equals(now.server())) {
            done = true;
        } else if (now.hasPassed(noted)) {
            Fragment read = Fragment.of(READ, noted.highest(), noted.ended());
            done = repeat(
                    until,
                    sql -> history.in(sql)
                            ? dialect.moveToHistory(sql, "outbox_event", EventColumns.ALL, read)
                            : dialect.delete(sql, "outbox_event", read));
        } else if (!nudged && nanoClock.getAsLong() - notedAt > PATIENCE_NANOS) {
            nudged = transactions.run(sql -> sql.exists(NUDGE));
            nextStallWarning = nanoClock.getAsLong() + STALL_TIMEOUT.toNanos();
        } else if (nudged && nanoClock.getAsLong() - nextStallWarning >= 0) {
            warnOfStall(now);
        }
        if (done) {
            unread = now;
            notedAt = nanoClock.getAsLong();
            nudged = false;
        }
    }

    /** Kafka Connect reports a task that waits for a missing topic as RUNNING, so only the slot shows the stall. */
    private void warnOfStall(ReaderPosition now) {
        nextStallWarning = nanoClock.getAsLong() + STALL_TIMEOUT.toNanos();
        LOG.log(
                System.Logger.Level.WARNING,
                "OUTBOX-134 The external reader of slot ''{0}'' is more than {1} minutes behind ({2} bytes of WAL)."
                        + " Its events remain in outbox_event. Check that the connector is running and that its"
                        + " topics exist, including the heartbeat topic (docs/topics/debezium.md).",
                reader.slot(),
                Long.toString(STALL_TIMEOUT.toMinutes()),
                Long.toString(now.written() - now.confirmed()));
    }

    private boolean isThere(ReaderPosition position) throws SQLException {
        return transactions.run(
                sql -> sql.exists("SELECT 1 FROM outbox_event WHERE " + READ, position.highest(), position.ended()));
    }

    /** Until a batch is not full any more; {@code false} if that took too long, or another node is at it. */
    private boolean repeat(long until, Sql.Work<Integer> batch) throws SQLException {
        Optional<Integer> changed = Optional.of(BATCH);
        while (changed.isPresent() && changed.get() == BATCH && nanoClock.getAsLong() - until < 0) {
            changed = transactions.alone(batch);
        }
        return changed.isPresent() && changed.get() < BATCH;
    }

    /** Until somebody has seen to what was not read. */
    private void pause(String reason) throws SQLException {
        String why = "The external reader may have missed events: " + reason + ".";
        int paused = transactions.run(sql -> sql.update(PAUSE, !why.equals(told), why));
        told = why;
        if (paused > 0) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "OUTBOX-130 The external reader of slot ''{0}'' may have missed events: {1}. The channels are paused"
                            + " and cleanup has stopped, so the events remain in outbox_event. Switch to the built-in"
                            + " relay to publish them (docs/topics/debezium.md).",
                    reader.slot(),
                    reason);
        }
    }
}
