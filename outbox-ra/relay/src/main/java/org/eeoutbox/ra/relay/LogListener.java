package org.eeoutbox.ra.relay;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.Set;
import org.eeoutbox.ra.LogState;
import org.eeoutbox.ra.LoggedEvent;
import org.eeoutbox.ra.OutboxBatch;
import org.eeoutbox.ra.OutboxMessageListener;
import org.eeoutbox.relay.cdc.CommittedShards;
import org.eeoutbox.relay.cdc.LogStanding;
import org.eeoutbox.spi.ShardId;
import org.jboss.ejb3.annotation.ResourceAdapter;

/**
 * Tells the relay where the log has seen new events. The relay then reads them from their table, where also those are
 * that had to wait, so a log that tells of an event twice, or late, changes nothing. Not for use by applications; public
 * because the container asks for it. The adapter knows it by its name.
 */
@MessageDriven
@TransactionManagement(TransactionManagementType.BEAN)
// WildFly looks for a bean's adapter by its file's name, and takes JMS otherwise.
@ResourceAdapter("outbox-ra.rar")
public class LogListener implements OutboxMessageListener {

    @Inject
    private Event<CommittedShards> commits;

    @Inject
    private Event<LogStanding> standings;

    /** For the container. */
    public LogListener() {}

    @Override
    public void onBatch(OutboxBatch batch) {
        Set<ShardId> shards = new HashSet<>();
        for (LoggedEvent event : batch.events()) {
            shards.add(new ShardId(event.channel(), event.shard()));
        }
        commits.fire(new CommittedShards(shards));
    }

    @Override
    public void onState(LogState state) {
        standings.fire(new LogStanding(
                state.phase() == LogState.Phase.LIVE,
                state.gap(),
                text(state),
                state.walStatus(),
                state.lagBytes(),
                state.retainedBytes(),
                state.lagMillis()));
    }

    private static String text(LogState state) {
        return switch (state.phase()) {
            case LIVE -> state.message().isEmpty() ? "streaming" : "streaming, but lagging: " + state.message();
            case STANDBY -> "standby: another node is streaming";
            case BROKEN -> "not streaming: " + state.message();
            case STOPPED -> "stopped";
        };
    }
}
