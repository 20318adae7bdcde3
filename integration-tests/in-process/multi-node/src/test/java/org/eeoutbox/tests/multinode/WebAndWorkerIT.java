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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two applications on one local channel, of which the worker is renamed, retired or lacks its source. */
@Tag("smoke")
class WebAndWorkerIT extends RollingReleases {

    private static final String NOTICE = "give each its own outbox.source";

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

    @Test
    @Tag("guard")
    void aRenameInTheWorkerRepeatsNoEffect() throws SQLException {
        Release web = startAs("web", Ledger.class);
        Release old = startAs("worker", Prints.class);
        Release next = startAs("worker", RenamedPrints.class);

        deliverOn(web, old, next, web);
        List.of(old, next).forEach(each -> each.node().startHeartbeats());

        assertSteps("ledger", 1, 3, 5, 7);
        // The two names are different consumers, so they keep no order between them.
        assertThat(effectsOf("printer a ")).containsExactlyInAnyOrder("1", "3", "5", "7");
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
    void aWorkerWithoutASourceIsNoticedAfterAnHourUntilItHasOne() throws Exception {
        Release web = startAs("web", Ledger.class);
        settings.remove("outbox.source");
        Release worker = start(Mails.class);
        ageDescriptions(50);
        assertThat(paste("outboxctl status")).doesNotContain(NOTICE);

        ageDescriptions(10);
        stop(start(Mails.class)); // A node reads all reports at its start, and then once an hour.

        assertThat(paste("outboxctl status")).contains(NOTICE, "'orders'", "canary");
        assertThat(paste("outboxctl status --output json")).containsPattern("\"notices\":\\[\"[^\"]*" + NOTICE);
        assertThat(logged("OUTBOX-139")).singleElement().asString().contains(NOTICE);
        assertThat(overview().rows()).allMatch(row -> row.status().state() == State.OK);

        Release named = startAs("worker", Mails.class);
        stop(worker);
        ageDescriptions(60);
        assertThat(paste("outboxctl status")).doesNotContain(NOTICE);
        stop(named);
        deliverOn(web);
        startAs("worker", Mails.class).node().startHeartbeats();
        assertSteps("mailer", 1);
    }

    @Test
    void nodesWithTheSameConsumersGetNoNotice() throws Exception {
        start(Ledger.class);
        start(Ledger.class, LedgerOfPayments.class);

        ageDescriptions(60);
        start(Ledger.class);

        assertThat(paste("outboxctl status")).doesNotContain(NOTICE);
        assertThat(logged("OUTBOX-139")).isEmpty();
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

    private void ageDescriptions(int minutes) throws SQLException {
        database.execute(
                "UPDATE outbox_node_consumer SET described_at = described_at - INTERVAL '" + minutes + "' MINUTE");
    }

    private void silenceWorker(int minutes) throws SQLException {
        String age = " SET seen_at = seen_at - INTERVAL '" + minutes + "' MINUTE WHERE %s IN"
                + " (SELECT node FROM outbox_node_consumer WHERE consumer = 'mailer')";
        database.execute("UPDATE outbox_node" + age.formatted("id"), "UPDATE outbox_report" + age.formatted("node"));
        database.execute("UPDATE outbox_rollout SET seen_at = seen_at - INTERVAL '" + minutes
                + "' MINUTE WHERE consumer = 'mailer'");
    }
}
