package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.internal.operations.NodeSummary.Consumes;
import org.eeoutbox.internal.operations.NodeSummary.Publishes;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.junit.jupiter.api.Test;

/** Today's store reads the nodes' reports and the ordered requests to catch up that release 10 stored. */
abstract class ReportUpgradeContract extends CatchUpUpgradeContract {

    ReportUpgradeContract(String product) {
        super(product);
    }

    @Test
    void aRequestToCatchUpStaysBehindItsQuarantinedPredecessor() throws Exception {
        restoreTheReports();

        assertThat(publishRequests())
                .hasSize(4)
                .containsSubsequence("retry 1", "retry 2")
                .containsSubsequence("pending 1", "pending 2");

        republishQuarantine();
        assertThat(publishRequests())
                .hasSize(3)
                .contains("skipped 1")
                .containsSubsequence("quarantined 1", "quarantined 2");
        assertThat(List.of(count("event"), count("waiting"), count("quarantine")))
                .containsOnly(0L);
    }

    @Test
    void theNodesAreListedAsTheyReported() throws Exception {
        restoreTheReports();
        // The restored data is three days old.
        schema.runner(database).commit(sql -> sql.update("UPDATE outbox_report SET seen_at = ?", sql.now()));

        OperationsDatabase tables = new OperationsDatabase(as("outbox_operator"), schema);
        List<NodeSummary> nodes =
                DiagnosedOverview.read(tables.inspectAs("operator"), Map.of()).nodes();

        assertThat(nodes)
                .extracting(NodeSummary::name, NodeSummary::state)
                .containsExactly(tuple("2@shop-2", "running"), tuple("1@shop-1", "stopped"));
        assertThat(nodes.get(0).publishes()).containsExactly(new Publishes("orders", "local"));
        assertThat(nodes.get(0).consumes())
                .containsExactly(
                        new Consumes("orders", "billing", "local", null),
                        new Consumes("payments", "ledger", "receiving", 1200L));
    }

    private List<String> publishRequests() {
        return publish(Set.of("orders@audit")).stream()
                .map(request -> ReprocessRequest.event(request, "orders").orElseThrow())
                .map(event ->
                        event.message().aggregateId() + " " + event.sequence().orElseThrow())
                .toList();
    }

    private void restoreTheReports() throws IOException, SQLException {
        restore(Release.TENTH, "reports");
    }
}
