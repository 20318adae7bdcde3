package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.presence.JdbcCallJournal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Today's store reads what release 8 left when it crashed during a rolling release. */
abstract class CrashUpgradeContract extends SourceUpgradeContract {

    CrashUpgradeContract(String product) {
        super(product);
    }

    @Test
    @Tag("guard")
    void parkedCopiesAreClaimedAroundADiscardedEvent() throws Exception {
        restoreTheCrash();

        assertThat(publish(Set.of("shipments@tracking")))
                .extracting(
                        event -> event.message().aggregateId(),
                        event -> event.message().headers().get("ce.sequence"),
                        event -> event.message().headers().get("ce.previoussequence"))
                .hasSize(3)
                .contains(tuple("diverted", "1", "0"))
                .containsSubsequence(tuple("hanging", "1", "0"), tuple("hanging", "3", "1"));
        assertThat(List.of(count("event"), count("waiting"), count("blocked"))).containsOnly(0L);
    }

    @Test
    void theCallThatNeverEndedCountsAsACrash() throws Exception {
        restoreTheCrash();
        CallJournal journal = new JdbcCallJournal(schema.runner(as("outbox_relay")));

        assertThat(journal.nodes(Set.of("shipments"))).hasSize(2);
        assertThat(journal.crashes(new UUID(2, 2), UUID.randomUUID())).isEqualTo(2);
    }

    @Test
    void theEventsThatANewConsumerMissedAreReported() throws Exception {
        restoreTheCrash();
        // The restored data is three days old, and a gap is reported for one day.
        schema.runner(database)
                .commit(sql -> sql.update(
                        "UPDATE outbox_rollout SET seen_at = ?, missed_until = ? WHERE missed_until IS NOT NULL",
                        sql.now(),
                        sql.now()));

        assertThat(new OperationsDatabase(as("outbox_operator"), schema)
                        .inspectAs("operator")
                        .consumerGaps())
                .singleElement()
                .satisfies(gap -> {
                    assertThat(List.of(gap.channel(), gap.consumer())).containsExactly("shipments", "audit");
                    assertThat(gap.type()).contains("shipped");
                });
    }

    private void restoreTheCrash() throws IOException, SQLException {
        restore(Release.EIGHTH, "crash");
    }
}
