package org.eeoutbox.jpa.store.report;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.schema.Migrations;

/** Joins the nodes' descriptions in outbox_node_consumer with their heartbeats in outbox_node. */
public record JdbcNodeDirectory(SqlRunner runner) implements NodeDirectory {

    @Override
    public boolean describe(NodeDescription node) {
        try {
            return runner.read(sql -> Migrations.has(sql, DescriptionTable.SCHEMA_VERSION))
                    && runner.commit(sql -> {
                        DescriptionTable table = new DescriptionTable(sql);
                        table.removeUnused();
                        table.add(node);
                        return true;
                    });
        } catch (SQLException e) {
            if (SqlErrors.isDenied(e)) {
                return false;
            }
            throw failed(e);
        }
    }

    @Override
    public Optional<Poll> poll() {
        try {
            return Optional.of(runner.read(JdbcNodeDirectory::readPoll));
        } catch (SQLException e) {
            if (SqlErrors.isDenied(e)) {
                return Optional.empty();
            }
            throw failed(e);
        }
    }

    private static Poll readPoll(Sql sql) throws SQLException {
        Poll poll = new Poll(new HashSet<>(), new HashSet<>(), new HashSet<>());
        sql.forEach(
                row -> {
                    String channel = row.getString("channel");
                    if (channel != null) {
                        poll.paused().add(Parking.channel(channel, row.getString("consumer")));
                    } else if (row.getInt("runs") == 1) {
                        poll.running().add(sql.uuid(row, "id"));
                    } else {
                        poll.silent().add(sql.uuid(row, "id"));
                    }
                },
                "SELECT id, CASE WHEN seen_at > " + sql.syntax().later() + " THEN 1 ELSE 0 END AS runs,"
                        + " NULL AS channel, NULL AS consumer FROM outbox_node n"
                        + " WHERE EXISTS (SELECT 1 FROM outbox_node_consumer c WHERE c.node = n.id)"
                        + " UNION ALL SELECT NULL, 0, channel, consumer FROM outbox_subscription WHERE paused_since IS NOT NULL",
                -NodeReport.VALIDITY.toMillis());
        return poll;
    }

    @Override
    public Map<UUID, Entry> read(Set<UUID> nodes) {
        try {
            return runner.read(sql -> new DescriptionTable(sql).read(Fragment.in("node", nodes)));
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    @Override
    public List<TypeUse> typeUses(String channel) {
        try {
            return runner.read(sql -> new PastReleases(sql).typeUses(channel));
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    @Override
    public List<DescribedConsumer> everDescribed(String channel) {
        try {
            return runner.read(sql -> new PastReleases(sql).consumersOf(channel));
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private static OutboxStoreException failed(SQLException cause) {
        return new OutboxStoreException("Cannot use the list of nodes" + SqlErrors.describe(cause), cause);
    }
}
