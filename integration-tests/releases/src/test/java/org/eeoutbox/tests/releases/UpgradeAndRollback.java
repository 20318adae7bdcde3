package org.eeoutbox.tests.releases;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.releases.MixedCluster.Node.NEW;
import static org.eeoutbox.tests.releases.MixedCluster.Node.OLD;
import static org.eeoutbox.tests.releases.MixedCluster.eventually;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.tests.releases.MixedCluster.Node;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replaces a running node of the last release and rolls back, with events and the status at each step. Each node that stops
 * leaves parked events to the other.
 */
abstract class UpgradeAndRollback {
    private static final List<String> ACCOUNTS = List.of("kafka", "local");
    private static final int EVENTS_PER_STEP = 5;

    @AutoClose
    private MixedCluster cluster;

    private int sent;

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL"})
    void anUpgradeAndItsRollbackLoseNothingAndRaiseNoAlarm(
            DatabaseProduct product, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MixedCluster(directory);
        cluster.start(MixedCluster.startDatabase(product));
        cluster.deploy(OLD, "create");
        send(OLD);
        migrate();
        assertHealthy(OLD, "running");

        cluster.deploy(NEW, "validate");
        assertHealthy(OLD, "running running");
        stopWithParkedEvents(OLD);
        assertHealthy(NEW, "running stopped");

        cluster.deploy(OLD, "validate");
        assertHealthy(NEW, "running running stopped");
        stopWithParkedEvents(NEW);
        assertHealthy(OLD, "running stopped stopped");
    }

    /** The first of the node's last events fails on both nodes until it has stopped, and the others wait behind it. */
    private void stopWithParkedEvents(Node node) throws Exception {
        for (String account : ACCOUNTS) {
            for (Node failing : Node.values()) {
                cluster.execute(
                        "INSERT INTO failure VALUES ('%s', '%s', %d)".formatted(failing.id(), account, sent + 1));
            }
        }
        send(node);
        String copies = "SELECT id FROM outbox_event WHERE channel LIKE '%@billing'"
                + " UNION SELECT id FROM outbox_waiting WHERE channel LIKE '%@billing'";
        eventually().untilAsserted(() -> assertThat(cluster.column(copies)).hasSize(ACCOUNTS.size() * EVENTS_PER_STEP));
        cluster.undeploy(node);
        cluster.execute("DELETE FROM failure");
        assertEveryEventHasTakenEffect();
    }

    private void send(Node receiving) throws Exception {
        for (int i = 0; i < EVENTS_PER_STEP; i++) {
            cluster.send(receiving.id(), "kafka", ++sent);
            cluster.post(receiving, "charge/local/" + sent);
        }
    }

    private void assertEveryEventHasTakenEffect() {
        List<String> expected =
                IntStream.rangeClosed(1, sent).mapToObj(Integer::toString).toList();
        for (String account : ACCOUNTS) {
            String effects =
                    "SELECT number FROM effect WHERE consumer = 'billing' AND account = '" + account + "' ORDER BY id";
            eventually().untilAsserted(() -> assertThat(cluster.column(effects)).isEqualTo(expected));
        }
    }

    private void assertHealthy(Node receiving, String states) throws Exception {
        send(receiving);
        assertEveryEventHasTakenEffect();
        eventually()
                .untilAsserted(() -> assertThat(overview().nodes().stream()
                                .map(NodeSummary::state)
                                .collect(joining(" ")))
                        .isEqualTo(states));
        assertThat(overview().rows()).isNotEmpty().allMatch(row -> row.status().state() == State.OK);
    }

    /** The first use of the tables in this mode migrates them, while the old node runs. */
    private void migrate() {
        overview(Schema.Mode.CREATE);
    }

    private DiagnosedOverview overview() {
        return overview(Schema.Mode.VALIDATE);
    }

    private DiagnosedOverview overview(Schema.Mode mode) {
        DataSource source = cluster.dataSource();
        Schema schema = new Schema(source, mode, TableNames.DEFAULT);
        return DiagnosedOverview.read(new OperationsDatabase(source, schema).inspectAs("operator"), Map.of());
    }
}
