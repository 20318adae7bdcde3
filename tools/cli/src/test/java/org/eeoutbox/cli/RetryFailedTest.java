package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a bad release, one event awaits a retry for billing, and is quarantined for the mailer. */
@NullMarked
@Tag("smoke")
class RetryFailedTest {

    @AutoClose
    private final FailedOrder order;

    RetryFailedTest() throws SQLException {
        order = new FailedOrder();
        order.backOff();
        order.quarantineFor("mailer");
        order.sql.update("DELETE FROM outbox_audit");
    }

    private List<String> retried() throws SQLException {
        return order.channelsIn("waiting WHERE available_at <= NOW() AND attempts = 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --all", " --channel orders --error-kind Broken"})
    void retriesBothStatesForAllConsumers(String filters) throws SQLException {
        assertThat(order.change("retry --failed" + filters, 0))
                .contains("Done: 2 of 2", "1 retrying, 1 quarantined", "'billing'", "'mailer'")
                .doesNotContain("--include-parked", "out of order");

        assertThat(retried()).containsExactly("orders@billing", "orders@mailer");
        assertThat(order.channelsIn("audit")).containsExactly("orders@billing", "orders@mailer");
    }

    @Test
    void withoutYesItPreviewsAndPrintsTheCommand() throws SQLException {
        String command = "retry --failed --channel orders --reason test";

        assertThat(order.run(command, 1)).contains("2 of 2", "outboxctl " + command + " --yes");
        assertThat(order.run(command + " --dry-run", 0)).contains("2 of 2", "outboxctl " + command + " --yes");

        assertThat(retried()).isEmpty();
        assertThat(order.channelsIn("audit")).isEmpty();
    }

    @Test
    void filtersApplyToBothStates() throws SQLException {
        for (String filter : List.of("channel", "tenant", "type", "aggregate-type", "aggregate-id", "error-kind")) {
            assertThat(order.change("retry --failed --" + filter + " other", 1)).contains("No matching event");
        }
        order.change("retry --failed --until 2020-01-01", 1);
        order.change("retry --failed --from 2999-01-01", 1);
        assertThat(order.change("retry --failed " + FailedOrder.EVENT, 2)).contains("takes no IDs");

        order.change("retry --failed --consumer mailer", 0);

        assertThat(retried()).containsExactly("orders@mailer");
    }

    @Test
    void aRunningCallAndEventsThatHaveNotFailedAreLeftAlone() throws SQLException {
        for (String state : List.of(
                "error_kind = 'running'",
                "error_kind = 'unknown-type'",
                "error_kind = NULL, reason = 'delayed'",
                "error_kind = 'Broken', reason = 'blocked'")) {
            order.sql.update("UPDATE outbox_waiting SET " + state);

            order.change("retry --failed --consumer billing", 1);

            assertThat(retried()).as(state).isEmpty();
        }
    }

    @Test
    void thePreviewNamesAPauseAndASkippedEvent() {
        order.change("pause orders --consumer billing", 0);
        order.change("skip orders order 548 " + FailedOrder.EVENT + " --consumer mailer", 0);

        assertThat(order.run("retry --failed --reason test", 1))
                .contains("once the consumer 'billing' is resumed", "out of order: 1.");
    }
}
