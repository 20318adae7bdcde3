package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import org.assertj.core.api.AbstractStringAssert;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.ChannelStatus.State;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new consumer stands in place of a running node's, or has the name of another application's. Each test follows the message. */
@Tag("smoke")
@Tag("guard")
class RefusedStartIT extends RollingReleases {

    @ApplicationScoped
    static class RenamedPrints {
        @Incoming("orders")
        void on(Changed event) {
            Shop.effect("printer " + event.order() + " " + event.step());
        }
    }

    @ApplicationScoped
    static class OtherMails {
        @Incoming("orders")
        @Idempotent("mailer")
        void on(Changed event) {
            Shop.effect("journal " + event.order() + " " + event.step());
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @Test
    void aRenamedClassStartsOnlyAfterTheOldNodesHaveStopped() throws SQLException {
        Release old = start(Prints.class);
        List<String> registered = registrations();

        assertRefusedBeside(old, RenamedPrints.class)
                .contains("'RenamedPrints' of the channel 'orders'", "'Prints'")
                .contains("stop the old nodes", "in one release", "its own outbox.source");

        assertThat(registrations()).isEqualTo(registered);
        deliverOn(old);
        awaitDrained();
        stop(old);
        Release next = start(RenamedPrints.class);
        deliverOn(next);
        assertSteps("printer", 1, 3);
        assertNothingToDo(next);
    }

    @Test
    void aKilledNodeIsWaitedOut() throws SQLException {
        Release killed = start(Prints.class);
        killed.node().link.setCut(true);

        CompletableFuture<Release> next = startWaiting(RenamedPrints.class);
        database.execute(
                "UPDATE outbox_node SET seen_at = seen_at - INTERVAL '2' MINUTE",
                "UPDATE outbox_report SET seen_at = seen_at - INTERVAL '2' MINUTE");

        deliverOn(next.join());
        assertSteps("printer", 1);
        assertThat(database.strings("SELECT consumer FROM outbox_subscription WHERE kept_since IS NOT NULL"))
                .isEmpty();
    }

    @Test
    void aReplacementInTwoReleasesLeavesNothingWhenItIsRemovedLater() throws SQLException {
        Release first = start(Ledger.class, Mails.class);
        assertRefusedBeside(first, Ledger.class, Journal.class);

        Release second = start(Ledger.class, Mails.class, Journal.class);
        stop(first, GRACE);
        Release third = start(Ledger.class, Journal.class);
        stop(second, GRACE);
        deliverOn(third);
        Release fourth = start(Ledger.class);
        stop(third, GRACE);
        deliverOn(fourth);

        assertSteps("journal", 1);
        assertSteps("ledger", 1, 3);
        assertNothingToDo(fourth);
    }

    /** Release 14 has let such a release start, and has kept both consumers. */
    @Test
    void theStatusPrintsForgetForAConsumerThatWasKept() throws Exception {
        Release old = start(Ledger.class, Journal.class);
        database.execute("UPDATE outbox_subscription SET kept_since = CURRENT_TIMESTAMP WHERE consumer = 'journal'");
        Release next = start(Ledger.class);
        stop(old, GRACE);
        deliverOn(next);
        assertThat(unpublished()).containsOnly("orders@journal");

        keepStoppedFor(31);
        var advice = row("orders@journal").suggestions();
        paste(advice.get(0).command().replace(" --dry-run", ""));
        next.check();
        paste(advice.get(1).command().replace("--dry-run", "--yes"));
        deliverOn(next);

        assertSteps("ledger", 1, 3);
        assertNothingToDo(next);
    }

    @Test
    void aSecondApplicationStartsOnceItHasItsOwnSource() throws SQLException {
        Release web = startAs("/shop", Ledger.class);
        assertRefusedBeside(web, Mails.class);

        Release worker = startAs("/shop/worker", Mails.class);
        deliverOn(web, worker);
        web.node().startHeartbeats();

        assertSteps("ledger", 1, 3);
        assertSteps("mailer", 1, 3);
    }

    @Test
    void anotherApplicationsConsumerStartsOnceItHasItsOwnName() throws SQLException {
        Release web = startAs("web", Mails.class);
        settings.put("outbox.source", "worker");
        assertRefusedBeside(web, OtherMails.class).contains("'mailer'", "application 'web'", "a name of its own");

        Release worker = start(Journal.class);
        deliverOn(web, worker);
        web.node().startHeartbeats();

        assertSteps("mailer", 1, 3);
        assertSteps("journal", 1, 3);
    }

    @Test
    void twoApplicationsThatHaveRunWithOneNameStartAndAreDegraded() throws SQLException {
        stop(startAs("worker", OtherMails.class));
        // The worker has been down for so long that its report is gone, and a further start cleans up.
        database.execute(
                "DELETE FROM outbox_report",
                "UPDATE outbox_node_consumer SET described_at = described_at - INTERVAL '1' DAY");
        startAs("web", Mails.class);

        Release worker = startAs("worker", OtherMails.class);

        assertThat(row("orders@mailer").status().state()).isEqualTo(State.DEGRADED);
        assertThat(row("orders@mailer").cause()).isEqualTo("name-shared");
        assertThat(row("orders@mailer").status().reason()).contains("'web'", "'worker'", "Rename one");
        stop(worker);
        start(Journal.class);
        assertThat(row("orders@mailer").status().state()).isEqualTo(State.OK);
    }

    @Test
    void aConsumerFromASharedJarGetsEachEventOnce() throws SQLException {
        Release web = startAs("web", Mails.class);
        Release worker = startAs("worker", Mails.class);

        deliverOn(web, worker);

        assertSteps("mailer", 1, 3);
        assertNothingToDo(web, worker);
    }

    /** Lets a running node renew its row while a new one waits, and returns the message that refuses the new one. */
    private AbstractStringAssert<?> assertRefusedBeside(Release running, Class<?>... consumers) {
        CompletableFuture<Release> starting = startWaiting(consumers);
        running.node().startHeartbeats();
        Deployed.eventually(() -> {
            running.node().advance(Liveness.NODE_RENEWAL);
            return starting.isDone();
        });
        running.node().stopHeartbeats();
        return assertThatThrownBy(starting::join)
                .cause()
                .isInstanceOf(OutboxConfigurationException.class)
                .message();
    }

    private CompletableFuture<Release> startWaiting(Class<?>... consumers) {
        AtomicBoolean waits = new AtomicBoolean();
        Logger logger = Logger.getLogger("org.eeoutbox.consumer");
        logger.setFilter(line -> {
            waits.compareAndSet(false, line.getMessage().startsWith("OUTBOX-391"));
            return true;
        });
        try {
            CompletableFuture<Release> starting =
                    CompletableFuture.supplyAsync(() -> start(consumers), work -> new Thread(work).start());
            Deployed.eventually(() -> starting.isDone() || waits.get());
            return starting;
        } finally {
            logger.setFilter(null);
        }
    }

    private List<String> registrations() throws SQLException {
        List<String> rows = new ArrayList<>(database.strings("SELECT id FROM outbox_node"));
        for (String table : List.of("node_consumer", "subscription", "rollout", "consumer", "report")) {
            rows.addAll(database.strings("SELECT consumer FROM outbox_" + table + " ORDER BY consumer"));
        }
        return rows;
    }
}
