package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.ConsumerGap;
import org.junit.jupiter.api.Test;

/** Today's store reads the requests to catch up and the gaps that release 9 stored. ReleasedCatchUpTest delivers the requests. */
abstract class CatchUpUpgradeContract extends UntriedUpgradeContract {

    CatchUpUpgradeContract(String product) {
        super(product);
    }

    @Test
    void requestsToCatchUpAreClaimedWithTheirEvents() throws Exception {
        restoreTheCatchUp();
        republishQuarantine();

        assertThat(publish(Set.of("orders@audit")))
                .noneMatch(request ->
                        ReprocessRequest.repeatsEffect(request.message().headers()))
                .map(request -> ReprocessRequest.event(request, "orders").orElseThrow())
                .map(event ->
                        event.message().aggregateId() + " " + event.sequence().orElseThrow())
                .containsExactlyInAnyOrder("retry 1", "quarantined 1", "pending 1", "pending 2", "pending 3");
        assertThat(List.of(count("event"), count("waiting"), count("quarantine")))
                .containsOnly(0L);
    }

    @Test
    void eachGapKeepsItsRemedy() throws Exception {
        restoreTheCatchUp();
        // The restored data is three days old, and a gap is reported for one day.
        schema.runner(database)
                .commit(sql -> sql.update(
                        "UPDATE outbox_rollout SET seen_at = ?, missed_until = ? WHERE missed_until IS NOT NULL",
                        sql.now(),
                        sql.now()));

        assertThat(new OperationsDatabase(as("outbox_operator"), schema)
                        .inspectAs("operator")
                        .consumerGaps())
                .satisfiesExactlyInAnyOrder(
                        gap -> assertGap(gap, "local", "preview", true),
                        gap -> assertGap(gap, "stores", "on each store", true),
                        gap -> assertGap(gap, "ordered", "order=warn", true),
                        gap -> assertGap(gap, "broker", "from a broker", false),
                        gap -> assertGap(gap, "gained", "without @Idempotent", false));
    }

    private static void assertGap(ConsumerGap gap, String channel, String advice, boolean hasCommand) {
        assertThat(gap.channel()).isEqualTo(channel);
        assertThat(gap.explanation()).contains(advice);
        assertThat(gap.command().isPresent()).isEqualTo(hasCommand);
    }

    private void restoreTheCatchUp() throws IOException, SQLException {
        restore(Release.NINTH, "catch-up");
    }
}
