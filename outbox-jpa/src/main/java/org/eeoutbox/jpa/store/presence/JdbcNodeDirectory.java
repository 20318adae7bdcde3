package org.eeoutbox.jpa.store.presence;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.Registry;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlRunner;

/** Joins the nodes' descriptions in outbox_node_consumer with their heartbeats in outbox_node, and with the consumers' pauses. */
public final class JdbcNodeDirectory implements NodeDirectory {

    private static final String FAILURE = "Cannot use the list of nodes";

    private final SqlRunner runner;

    public JdbcNodeDirectory(SqlRunner runner) {
        this.runner = runner;
    }

    @Override
    public boolean describe(NodeDescription node) {
        Sql.Work<Boolean> write = sql -> {
            DescriptionTable table = new DescriptionTable(sql);
            table.removeUnused();
            table.add(node);
            return true;
        };
        return runner.commit(FAILURE, sql -> sql.unlessDenied(write, false));
    }

    @Override
    public Optional<Poll> poll() {
        return runner.read(FAILURE, sql -> sql.unlessDenied(any -> Optional.of(readPoll(sql)), Optional.empty()));
    }

    private static Poll readPoll(Sql sql) throws SQLException {
        Poll poll = new Poll(new HashSet<>(), new HashSet<>(), new HashSet<>(), new HashSet<>());
        sql.forEach(
                row -> {
                    String channel = row.getString("channel");
                    if (channel != null) {
                        String name = Parking.channel(channel, row.getString("consumer"));
                        if (row.getInt("paused") == 1) {
                            poll.paused().add(name);
                        }
                        if (row.getInt("kept") == 1) {
                            poll.kept().add(name);
                        }
                    } else if (row.getInt("runs") == 1) {
                        poll.running().add(sql.uuid(row, "id"));
                    } else {
                        poll.silent().add(sql.uuid(row, "id"));
                    }
                },
                "SELECT id, CASE WHEN seen_at > " + sql.syntax().later() + " THEN 1 ELSE 0 END AS runs,"
                        + " NULL AS channel, NULL AS consumer, 0 AS paused, 0 AS kept FROM outbox_node n"
                        + " WHERE EXISTS (SELECT 1 FROM outbox_node_consumer c WHERE c.node = n.id)"
                        + " UNION ALL SELECT NULL, 0, channel, consumer, CASE WHEN paused_since IS NULL THEN 0 ELSE 1 END,"
                        + " CASE WHEN kept_since IS NULL THEN 0 ELSE 1 END FROM outbox_subscription"
                        + " WHERE paused_since IS NOT NULL OR kept_since IS NOT NULL",
                -Liveness.NODE_VALIDITY.toMillis());
        return poll;
    }

    @Override
    public Map<UUID, Entry> read(Set<UUID> nodes) {
        return runner.read(FAILURE, sql -> new DescriptionTable(sql).read(Fragment.in("node", nodes)));
    }

    @Override
    public Registry registry() {
        return runner.read(FAILURE, sql -> new ConsumerDirectory(sql).reports().registry());
    }

    @Override
    public void keep(List<DescribedConsumer> consumers) {
        runner.commit(FAILURE, sql -> {
            new SubscriptionTable(sql).keep(consumers);
            return true;
        });
    }

    @Override
    public List<TypeUse> typeUses(String channel) {
        return runner.read(FAILURE, sql -> new PastReleases(sql).typeUses(channel));
    }

    @Override
    public List<DescribedConsumer> everDescribed(String channel) {
        return runner.read(FAILURE, sql -> new PastReleases(sql).consumersOf(channel));
    }

    @Override
    public Set<String> paused() {
        return runner.read(FAILURE, sql -> new SubscriptionTable(sql).paused());
    }

    @Override
    public void register(List<Subscription> consumers) {
        runner.commit(FAILURE, sql -> {
            new SubscriptionTable(sql).report(consumers);
            return true;
        });
    }

    @Override
    public CallJournal journal() {
        return new JdbcCallJournal(runner);
    }
}
