package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.cli.FailedOrder.EVENT;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The everyday commands take and print the ID that the log has. */
@NullMarked
@Tag("full")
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
    void retryEndsTheBackOffOfAFailureThatUsedNoAttempt() throws SQLException {
        order.backOff();
        order.sql.update("UPDATE outbox_waiting SET attempts = 0, error_kind = 'first-call-failed'");

        order.change("retry " + EVENT, 0);

        assertThat(order.channelsIn("waiting WHERE available_at <= NOW()")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "retry ID",
                "repair ID --tombstone",
                "discard ID",
                "release orders order 548",
                "skip orders order 548 ID"
            })
    void aChangeAndItsHistoryNameTheEventAndNotItsCopy(String command) throws SQLException {
        String result = order.change(command.replace("ID", EVENT.toString()) + " --consumer billing", 0);

        assertThat(result)
                .startsWith("Event " + EVENT + " (order.placed of order 548) ")
                .contains("'billing'");
        assertThat(result + order.run("show " + EVENT, 0) + order.run("inspect 548", 0))
                .doesNotContain(order.copy.toString(), "@", "copy", "10^15", FailedOrder.SEQUENCE);
        assertThat(order.sql.strings("SELECT detail FROM outbox_audit"))
                .singleElement()
                .asString()
                .doesNotContain("order 548");
    }

    @Test
    void aRejectionNamesTheConsumerAndNotItsCopy() {
        for (String command : List.of(
                "erase --event " + EVENT,
                "reprocess --consumer billing " + EVENT,
                "release orders order 549 --consumer billing")) {
            assertThat(order.change(command, 1)).contains("'billing'").doesNotContain(order.copy.toString(), "@");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --consumer billing"})
    void showFitsAScreenWithTheRootCauseAndTheApplicationsFrames(String consumer) throws SQLException {
        String server = "\tat org.jboss.weld.Invoker.invoke(Invoker.java:1)\n".repeat(60);
        String library = IntStream.range(0, 30)
                .mapToObj(i -> "\tat com.acme.Client.call" + i + "()\n")
                .collect(Collectors.joining());
        order.sql.update(
                "UPDATE outbox_quarantine SET stack_trace = ?",
                "jakarta.transaction.TransactionalException\n" + server + "Caused by: java.sql.SQLException: too long\n"
                        + server + library + "\tat shop.Billing.on(Billing.java:17)\n" + server);

        String text = order.run("show " + EVENT + consumer, 0);

        assertThat(text.lines()).hasSizeLessThanOrEqualTo(24);
        assertThat(text)
                .contains("order.placed of order 548", "SQLException: too long", "Client.call0", "Billing.java:17")
                .containsOnlyOnce("The total is negative.")
                .doesNotContain("jboss", order.copy.toString(), "@");
        assertThat(order.run("show --details " + EVENT + consumer, 0))
                .contains("jboss", order.copy + " on orders@billing", FailedOrder.SEQUENCE, "10^15");
    }

    @Test
    void aRetrysTimeIsCalledTheNextRetry() throws SQLException {
        order.backOff();

        for (String command : List.of("show " + EVENT, "show " + order.copy, "find --state waiting", "inspect 548")) {
            assertThat(order.run(command, 0)).containsOnlyOnce("next retry").doesNotContain("retry until");
        }
    }

    @Test
    void theHelpBeginsWithTheEverydayCommands() {
        assertThat(order.run("--help", 0))
                .containsSubsequence(
                        "Everyday commands:",
                        "\n  status",
                        "\n  retry",
                        "\n  repair",
                        "\n  discard",
                        "More commands:",
                        "\n  doctor",
                        "\n  republish");
        assertThat(order.run("schema --help", 0)).contains("migrate").doesNotContain("Everyday");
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
