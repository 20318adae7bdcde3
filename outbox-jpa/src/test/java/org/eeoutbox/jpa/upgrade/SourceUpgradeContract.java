package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory;
import org.eeoutbox.jpa.store.presence.JdbcNodeDirectory;
import org.eeoutbox.jpa.store.presence.NodeReports;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Today's store reads what release 12 stored for a shop and a stopped worker with different sources. */
@NullMarked
abstract class SourceUpgradeContract extends RollingUpgradeContract {

    private static final Set<String> AUDIT = Set.of("orders@audit");

    SourceUpgradeContract(String product) {
        super(product);
    }

    @Test
    @Tag("guard")
    void theWorkersCopiesAreClaimedInOrderAndItsHeldRequestKeepsItsSuccessorWaiting() throws Exception {
        restoreTheSources();

        assertThat(publish(AUDIT))
                .map(OutboxEvent::message)
                .map(copy -> copy.aggregateId() + " " + copy.headers().get("ce.sequence"))
                .containsExactly("parked 1", "parked 2");

        republishQuarantine();
        assertThat(publish(AUDIT))
                .map(request -> ReprocessRequest.event(request, "orders").orElseThrow())
                .map(event ->
                        event.message().aggregateId() + " " + event.sequence().orElseThrow())
                .containsExactly("quarantined 1", "quarantined 2");
        assertThat(List.of(count("event"), count("waiting"), count("quarantine")))
                .containsOnly(0L);
    }

    @Test
    @Tag("guard")
    void bothApplicationsConsumersAreStillExpected() throws Exception {
        restoreTheSources();

        List<NodeDescription> expected = new JdbcNodeDirectory(schema.runner(as("outbox_relay")))
                .registry()
                .owed(new NodeDescription(UUID.randomUUID(), "/third", List.of()));

        assertThat(expected)
                .extracting(node -> node.consumers().get(0).name(), NodeDescription::application)
                .containsExactly(
                        tuple("audit", NodeDescription.named("/worker")),
                        tuple("billing", NodeDescription.named("shop")));
        assertThat(expected.get(0).isOtherApplicationThan(expected.get(1))).isTrue();
    }

    @Test
    void aPublishersFailureIsRead() throws Exception {
        restoreTheSources();
        // The restored data is three days old.
        schema.runner(database).commit(sql -> sql.update("UPDATE outbox_report SET seen_at = ?", sql.now()));

        NodeReports reports = schema.runner(as("outbox_operator"))
                .read("Cannot read the reports", sql -> new ConsumerDirectory(sql).reports());

        assertThat(reports.publishing("payments"))
                .map(node -> node.report().failures())
                .containsExactly(Map.of("payments", new FailureSummary("TimeoutException", null)));
    }

    private void restoreTheSources() throws IOException, SQLException {
        restore(Release.TWELFTH, "sources");
    }
}
