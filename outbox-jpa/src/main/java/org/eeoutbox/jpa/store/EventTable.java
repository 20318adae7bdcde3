package org.eeoutbox.jpa.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.consumer.ClaimedQueues;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.BlockedAggregates.Block;
import org.eeoutbox.jpa.store.BlockedAggregates.Key;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.RowFault;
import org.eeoutbox.spi.ShardId;

/** The rows of the event tables, which all have the same columns in common: how they are read. */
public final class EventTable {

    /** The newest format of rows that this release understands, apart from that of a request to reprocess. */
    public static final int FORMAT = 1;

    /** The SQL condition that a row of a parking channel is an operator's request, and no parked copy. */
    public static final String IS_REQUEST =
            "format IN (" + ReprocessRequest.FORMAT + ", " + ReprocessRequest.CATCH_UP_FORMAT + ")";

    /**
     * A row as it was read.
     *
     * @param aggregate as the columns name it
     * @param reason why it waits; {@code null} if it is in outbox_event
     * @param availableAt until when; {@code null} if it is in outbox_event
     * @param block what stands before it in its aggregate; {@code null} if nothing does
     * @param ahead whether it was claimed ahead of its turn, far from the head of its shard
     * @param after the event that precedes it in its aggregate and its claim; {@code null} if none does
     * @param diagnosis of the failure that is being settled
     * @param queues what its statement has read about parked copies; {@code null} if nothing
     */
    public record Row(
            OutboxEvent event,
            Key aggregate,
            int attempts,
            Optional<String> errorKind,
            Optional<RowFault> fault,
            String reason,
            Instant availableAt,
            Block block,
            boolean ahead,
            UUID after,
            Diagnosis diagnosis,
            ClaimedQueues queues,
            long bytes)
            implements Claimed, ClaimedQueues {

        /** It has to wait for another event of its aggregate. */
        public boolean isHeld() {
            return block != null && block.held();
        }

        /** The event before it was left out, so that outbox_blocked names its predecessor. */
        public boolean afterLeftOut() {
            return followsSkip() && event.previousSequence().equals(OptionalLong.of(block.previousSequence()));
        }

        /** outbox_blocked lists an earlier event as skipped, not necessarily the one just before. */
        public boolean followsSkip() {
            return block != null
                    && !block.held()
                    && block.sequence() < event.sequence().orElseThrow();
        }

        /** It is in outbox_event, and outbox_blocked has nothing on its aggregate. */
        public boolean isPlain() {
            return reason == null && block == null;
        }

        public boolean isWaiting() {
            return reason != null;
        }

        /** It is in outbox_waiting, behind a failed event of its aggregate. */
        public boolean isBehindBlock() {
            return Waiting.BLOCKED.equals(reason);
        }

        public boolean isDelayed() {
            return Waiting.DELAYED.equals(reason);
        }

        public boolean isResuming() {
            return Waiting.RESUMING.equals(reason);
        }

        /** The same event after a move; without a reason, to outbox_event. */
        public Row withReason(String other) {
            return placed(other, ahead, after);
        }

        /** The same event with what stands before it. After a skip it names the predecessor of the skipped one. */
        Row behind(Block first) {
            OutboxEvent named = !first.isLeftOutBefore(
                            event.sequence().orElseThrow(),
                            event.previousSequence().orElseThrow())
                    ? event
                    : new OutboxEvent(
                            event.id(),
                            event.message(),
                            event.sequence(),
                            OptionalLong.of(first.previousSequence()),
                            event.occurredAt(),
                            event.shard(),
                            event.position());
            return described(named, first, diagnosis, queues);
        }

        public Row asAhead() {
            return placed(reason, true, after);
        }

        public Row following(UUID predecessor) {
            return placed(reason, ahead, predecessor);
        }

        private Row placed(String reason, boolean ahead, UUID after) {
            return new Row(
                    event,
                    aggregate,
                    attempts,
                    errorKind,
                    fault,
                    reason,
                    availableAt,
                    block,
                    ahead,
                    after,
                    diagnosis,
                    queues,
                    bytes);
        }

        @Override
        public Row withStackTrace(String trace) {
            return with(new Diagnosis(trace, diagnosis.consumer()));
        }

        @Override
        public Row withFailedConsumer(String consumer) {
            return with(new Diagnosis(diagnosis.stackTrace(), consumer));
        }

        public Row with(Diagnosis other) {
            return described(event, block, other, queues);
        }

        public Row with(ClaimedQueues read) {
            return described(event, block, diagnosis, read);
        }

        private Row described(OutboxEvent event, Block block, Diagnosis diagnosis, ClaimedQueues queues) {
            return new Row(
                    event,
                    aggregate,
                    attempts,
                    errorKind,
                    fault,
                    reason,
                    availableAt,
                    block,
                    ahead,
                    after,
                    diagnosis,
                    queues,
                    bytes);
        }

        @Override
        public boolean hadEmptyQueue(String channel) {
            return queues != null && queues.hadEmptyQueue(channel);
        }

        @Override
        public boolean isRetry() {
            // A reservation overwrites the reason, which may have been that an operator has republished the event.
            return attempts > 0 || Waiting.RETRY.equals(reason) || Waiting.RUNNING.equals(reason);
        }

        @Override
        public boolean isReplay() {
            return Waiting.REPLAY.equals(reason);
        }

        /** A copy that is sent once more stands in nobody's way. */
        public boolean isOrdered() {
            return event.sequence().isPresent() && !isReplay();
        }
    }

    private EventTable() {}

    /** Selects rows of one table. Rows that lie far apart go by id, as a range of positions could span the backlog. */
    public static Fragment select(Sql sql, Dialect dialect, ShardId shard, List<Row> rows) throws SQLException {
        List<OutboxEvent> events = rows.stream().map(Row::event).toList();
        return rows.stream().anyMatch(row -> row.isWaiting() || row.ahead())
                ? dialect.byIds(sql, events)
                : dialect.inShard(sql, shard, events);
    }

    /** Whether two readings of a row have the same content. The due time is no part of it: a row loses that when it is tried. */
    public static boolean isSameContent(OutboxMessage one, OutboxMessage other) {
        return withoutDueTime(one).equals(withoutDueTime(other));
    }

    private static OutboxMessage withoutDueTime(OutboxMessage message) {
        return message.ordered()
                ? message
                : message.toBuilder().availableAt(Instant.EPOCH).build();
    }

    public static OutboxMessage message(ResultSet row, String channel, boolean ordered) throws SQLException {
        return RowReader.message(row, channel, ordered);
    }
}
