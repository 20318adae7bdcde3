package org.eeoutbox.jpa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.eeoutbox.OutboxEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Today's store reads the copies that release 13 parked without a call. An order's id says what became of its first event.
 * ReleasedUntriedTest delivers the copies to a consumer.
 */
abstract class UntriedUpgradeContract extends MigrationContract {

    UntriedUpgradeContract(String product) {
        super(product);
    }

    @Test
    @Tag("guard")
    void untriedCopiesKeepTheirMarkAndFollowTheFailedOnes() throws Exception {
        restore(Release.THIRTEENTH, "untried");

        assertThat(publishLedgersCopies())
                .hasSize(6)
                .containsSubsequence("failed-change 1", "failed-change 2 untried", "failed-change 3 untried")
                .containsSubsequence("failed-payment 1", "failed-payment 2 untried", "failed-payment 3 untried");

        republishQuarantine();
        assertThat(publishLedgersCopies())
                .containsExactly("quarantined 1", "quarantined 2 untried", "quarantined 3 untried");
        assertThat(List.of(count("event"), count("waiting"), count("blocked"), count("quarantine")))
                .containsOnly(0L);
    }

    private List<String> publishLedgersCopies() {
        return publish(Set.of("orders@ledger")).stream()
                .map(OutboxEvent::message)
                .map(copy -> copy.aggregateId() + " " + copy.headers().get("ce.sequence")
                        + ("untried".equals(copy.headers().get("outbox.failure")) ? " untried" : ""))
                .toList();
    }
}
