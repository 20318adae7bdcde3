package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.cli.FailedOrder.EVENT;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The everyday commands take and print the ID that the log has. */
@NullMarked
@Tag("smoke")
class EventIdTest {

    @AutoClose
    private final FailedOrder order;

    EventIdTest() throws SQLException {
        order = new FailedOrder();
    }

    @ParameterizedTest
    @CsvSource({"false, ''", "true, ''", "false, ' --consumer billing'", "true, ' --consumer billing'"})
    void retryTakesAQuarantinedOrARetryingEvent(boolean retrying, String consumer) throws SQLException {
        if (retrying) {
            order.backOff();
        }

        order.change("retry " + EVENT + consumer, 0);

        assertThat(order.channelsIn("waiting WHERE available_at <= NOW() AND attempts = 0"))
                .containsExactly("orders@billing");
    }

    @Test
    void theOnlyFailedConsumerNeedNotBeNamed() throws SQLException {
        order.change("repair " + EVENT + " --set-header fixed=yes", 0);
        assertThat(order.channelsIn("quarantine WHERE headers LIKE '%fixed%'")).containsExactly("orders@billing");

        order.change("discard " + EVENT, 0);
        assertThat(order.channelsIn("quarantine")).isEmpty();
        assertThat(order.channelsIn("published")).containsExactly("orders");
    }

    @Test
    void onlyARetryAppliesToSeveralConsumers() throws SQLException {
        order.quarantineFor("mailer");

        for (String command : List.of("discard ", "repair --tombstone ")) {
            assertThat(order.change(command + EVENT, 1)).contains("name the consumer", "billing", "mailer");
        }
        order.change("retry " + EVENT, 0);

        assertThat(order.channelsIn("waiting WHERE payload IS NOT NULL"))
                .containsExactly("orders@billing", "orders@mailer");
    }

    @Test
    void discardingAReplayLeavesTheConsumersEventAlone() throws SQLException {
        order.change("replay --channel orders --from 2020-01-01 --until 2999-01-01", 0);

        order.change("discard " + EVENT, 0);

        assertThat(order.channelsIn("waiting")).isEmpty();
        assertThat(order.channelsIn("quarantine")).containsExactly("orders@billing");
    }

    @Test
    void aRetryByFiltersLeavesTheQuarantineAlone() throws SQLException {
        order.change("retry --consumer billing", 1);
        order.change("retry --all " + EVENT, 2);
        order.change("retry --channel orders " + EVENT, 2);

        assertThat(order.channelsIn("quarantine")).containsExactly("orders@billing");
    }
}
