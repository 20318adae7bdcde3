package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.internal.operations.DiagnosedOverview.Suggestion;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.tests.multinode.Deployed.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two applications on one local channel, of which the worker is renamed, is retired or has no source of its own. */
@Tag("smoke")
class WebAndWorkerIT extends RollingReleases {

    @ApplicationScoped
    static class RenamedPrints {
        @Incoming("orders")
        void on(Changed event) {
            Shop.effect("printer " + event.order() + " " + event.step());
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, '', ''", "LOCAL, /shop, /shop", "LOCAL, /web, ''", "LOOPBACK, /shop, /shop"})
    @Tag("guard")
    void bothGetEveryEventWithoutSourcesOfTheirOwn(Source transport, String ofWeb, String ofWorker)
            throws SQLException {
        useBroker(transport);
        stop(startAs(ofWorker, Mails.class)); // Beside the web, its first start would need a source of its own.
        Release web = startAs(ofWeb, Ledger.class);
        Release worker = startAs(ofWorker, Mails.class);
        deliverOn(web, worker);

        stop(worker);
        deliverOn(web);
        stop(web);
        Release restarted = startAs(ofWeb, Ledger.class);
        deliverOn(restarted);
        assertThat(row("orders@mailer").status().state()).isNotEqualTo(State.OK);

        stop(restarted);
        deliverOn(startAs(ofWorker, Mails.class));
        startAs(ofWeb, Ledger.class).node().startHeartbeats();

        assertSteps("mailer", 1, 3, 5, 7, 9);
        assertSteps("ledger", 1, 3, 5, 7, 9);
    }

    @Test
    void aStoppedWorkersSuccessorGetsTheCopiesBeforeItHasReported() throws SQLException {
        Release web = startAs("web", Ledger.class);
        stop(startAs("worker", Prints.class, Mails.class));
        Release next = deploy(Changed.class, Paid.class, RenamedPrints.class, Mails.class);
        next.node().stopHeartbeats();

        deliverOn(web);
        next.node().startHeartbeats();

        assertSteps("printer", 1);
        assertSteps("mailer", 1);
    }

    @Test
    void theWebAdvisesNoCatchUpAfterTheWorkersRenameIsRolledBack() throws SQLException {
        Release web = startAs("web", LedgerOfPayments.class);
        Release old = startAs("worker", Mails.class);
        Release next = startAs("worker", Journal.class);
        stop(old);
        deliverOn(web);

        Release restored = startAs("worker", Mails.class);
        web.check();
        List.of(next, restored).forEach(each -> each.node().startHeartbeats());

        assertSteps("journal", 1);
        assertThat(inspection.consumerGaps()).isEmpty();
    }

    @Test
    @Tag("guard")
    void aConsumerThatHasRunForAnHourBesideANodeWithoutItStaysUntilItIsForgotten() throws Exception {
        Release web = start(Ledger.class);
        Release worker = start(Ledger.class, Mails.class);
        runFor(Duration.ofMinutes(61), web, worker);
        stop(worker);
        stop(web);
        Release restarted = start(Ledger.class);
        deliverOn(restarted);
        restarted.node().stopHeartbeats();

        Release returned = start(Ledger.class, Mails.class);
        returned.node().startHeartbeats();
        assertSteps("mailer", 1);

        assertThat(paste("outboxctl status --output json")).contains("\"notices\":[]");
        stop(returned);
        assertThat(paste("outboxctl status"))
                .contains("'mailer' of the channel 'orders' has run beside nodes without it")
                .doesNotContain("forget", "discard");
        keepStoppedFor(31);
        assertThat(overview().notices()).singleElement().asString().endsWith("or until you forget it.");
        paste(row("orders@mailer").suggestions().get(0).command().replace(" --dry-run", ""));
        deliverOn(restarted);
        assertSteps("ledger", 1, 3);
        assertNothingToDo(restarted);
    }

    @Test
    void aCanaryThatIsWithdrawnWithinAnHourLeavesNothingBehind() throws Exception {
        Release old = start(Ledger.class);
        Release canary = start(Ledger.class, Mails.class);
        runFor(Duration.ofMinutes(50), old, canary);
        stop(canary);
        runFor(Duration.ofMinutes(50), old);

        deliverOn(old);

        assertSteps("ledger", 1);
        assertNothingToDo(old);
    }

    @Test
    void aKilledWorkerCanBeForgottenAfterALongSilence() throws Exception {
        Release web = startAs("web", Ledger.class);
        Release worker = startAs("worker", Mails.class);
        worker.node().link.setCut(true);
        stop(worker, Duration.ZERO);
        database.execute("UPDATE outbox_report SET stopped = FALSE");
        silenceWorker(5);
        deliverOn(web);
        assertThat(row("orders@mailer").suggestions()).isEmpty();

        silenceWorker(30);
        List<Suggestion> advice = row("orders@mailer").suggestions();

        assertThat(row("orders@mailer").status().reason()).contains("Start or repair", "forget");
        paste(advice.get(0).command().replace(" --dry-run", ""));
        deliverOn(web);
        assertThat(advice.get(1).when()).startsWith("30 s later");
        web.check();
        paste(advice.get(1).command().replace("--dry-run", "--yes"));
        deliverOn(web);
        assertSteps("ledger", 1, 3, 5);
        assertNothingToDo(web);
    }

    private void runFor(Duration time, Release... nodes) {
        for (Release each : nodes) {
            each.node().startHeartbeats();
            each.node().awaitHeartbeats(2);
            each.node().advance(time);
            each.node().awaitHeartbeats(2);
            each.node().stopHeartbeats();
        }
    }

    private void silenceWorker(int minutes) throws SQLException {
        String age = " SET seen_at = seen_at - INTERVAL '" + minutes + "' MINUTE WHERE %s IN"
                + " (SELECT node FROM outbox_node_consumer WHERE consumer = 'mailer')";
        database.execute("UPDATE outbox_node" + age.formatted("id"), "UPDATE outbox_report" + age.formatted("node"));
        database.execute("UPDATE outbox_rollout SET seen_at = seen_at - INTERVAL '" + minutes
                + "' MINUTE WHERE consumer = 'mailer'");
    }
}
