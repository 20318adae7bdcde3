package org.eeoutbox.tests.releases;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.releases.MixedCluster.Node.NEW;
import static org.eeoutbox.tests.releases.MixedCluster.Node.OLD;
import static org.eeoutbox.tests.releases.MixedCluster.eventually;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.ChannelStatus.State;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Migrates the tables under a running node of a release, replaces that node, and rolls back, with events and the status at each step. */
abstract class UpgradeAndRollback {
    private final String release;
    private final Queue<String> nodeStates;

    @AutoClose
    private MixedCluster cluster;

    private int sent;

    /** Takes the release's commit, and the states of the listed nodes after each of the five steps. */
    UpgradeAndRollback(String release, List<String> nodeStates) {
        this.release = release;
        this.nodeStates = new ArrayDeque<>(nodeStates);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL"})
    void anUpgradeAndItsRollbackLoseNothingAndRaiseNoAlarm(
            DatabaseProduct product, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MixedCluster(directory, release);
        cluster.start(
                product == DatabaseProduct.MYSQL
                        ? MySql.start("--skip-log-bin", "--innodb-flush-log-at-trx-commit=0")
                        : Postgres.builder().fsync(false).start());
        cluster.deploy(OLD, "create");
        assertHealthy(OLD);

        cluster.deploy(NEW, "create");
        assertHealthy(OLD);
        cluster.undeploy(OLD);
        assertHealthy(NEW);

        cluster.deploy(OLD, "validate");
        assertHealthy(NEW);
        cluster.undeploy(NEW);
        assertHealthy(OLD);
    }

    private void assertHealthy(MixedCluster.Node receiving) throws Exception {
        for (int i = 0; i < 5; i++) {
            cluster.send(receiving.id(), "kafka", ++sent);
            cluster.post(receiving, "charge/local/" + sent);
        }
        List<String> expected =
                IntStream.rangeClosed(1, sent).mapToObj(Integer::toString).toList();
        for (String account : List.of("kafka", "local")) {
            String effects =
                    "SELECT number FROM effect WHERE consumer = 'billing' AND account = '" + account + "' ORDER BY id";
            eventually().untilAsserted(() -> assertThat(cluster.column(effects)).isEqualTo(expected));
        }
        String states = nodeStates.remove();
        eventually()
                .untilAsserted(() -> assertThat(overview().nodes().stream()
                                .map(NodeSummary::state)
                                .collect(joining(" ")))
                        .isEqualTo(states));
        assertThat(overview().rows()).isNotEmpty().allMatch(row -> row.status().state() == State.OK);
    }

    private DiagnosedOverview overview() {
        DataSource source = cluster.database.dataSource();
        Schema schema = new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT);
        return DiagnosedOverview.read(new OperationsDatabase(source, schema).inspectAs("operator"), Map.of());
    }
}
