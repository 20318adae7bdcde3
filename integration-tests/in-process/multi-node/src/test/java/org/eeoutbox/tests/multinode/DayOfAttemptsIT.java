package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose clock jumps over the delays between attempts. */
class DayOfAttemptsIT extends Releases {

    private static final String DUE = "SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting"
            + " WHERE available_at <= now() OR reason = 'running'";

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @AfterEach
    void reset() throws SQLException {
        FailingBilling.serviceIsDown = false;
        database.execute("DELETE FROM outbox_quarantine", "DELETE FROM outbox_blocked");
    }

    @Test
    void threeAggregatesOutlastAnOutageOfTwoHours() throws SQLException {
        Release shop = deployShop();
        FailingBilling.serviceIsDown = true;
        List<Shop.Placed> events = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            events.add(new Shop.Placed("order-" + i % 3, i));
            shop.fire(List.of(events.get(i)));
            passFiveMinutes(shop);
        }
        assertThat(database.strings("SELECT id FROM outbox_waiting WHERE attempts > 10"))
                .hasSize(3);

        FailingBilling.serviceIsDown = false;
        passFiveMinutes(shop);

        assertThat(effects("billing")).hasSize(24);
        FailingBilling.assertBilledOnceAndInOrder(database, events);
    }

    @ParameterizedTest
    @ValueSource(strings = {"repair", "skip", "discard"})
    void aPoisonEventIsReportedAndResolvedBeforeItsQuarantine(String action, @TempDir Path folder) throws Exception {
        // Only the operator's command can then cause the next attempt.
        settings.put("outbox.attempts.min-delay", "1h");
        Release shop = deployShop();
        shop.fire(List.of(new Shop.Placed("42", -1), new Shop.Placed("42", 2), new Shop.Placed("43", 1)));
        failUntilAttempt(5, shop);
        String id = database.strings("SELECT id FROM outbox_published WHERE aggregateid = '42' AND sequence = 1")
                .get(0);

        Deployed.eventually(() -> failingEvents(shop) == 1);
        String event = id + " --consumer billing --reason OPS-17";
        switch (action) {
            case "repair" -> {
                String show = "outboxctl show " + id;
                assertThat(paste("outboxctl find"))
                        .contains("No quarantined events.", "keeps failing in the consumer 'billing'", show);
                assertThat(paste(show)).contains("The quantity is negative.");
                Path payload = Files.writeString(folder.resolve("event.json"), "{\"order\":\"42\",\"quantity\":1}");
                paste("outboxctl repair " + event + " --payload-file '" + payload + "' --yes");
                paste("outboxctl republish " + event);
            }
            case "skip" -> paste("outboxctl skip orders order 42 " + event + " --yes");
            default -> paste("outboxctl discard " + event + " --yes");
        }

        assertThat(effects("billing"))
                .contains("billing 43 1", "billing 42 2")
                .hasSize(action.equals("repair") ? 3 : 2);
        Deployed.eventually(() -> failingEvents(shop) == 0);
    }

    @Test
    void plainFindLeadsToFiveFirstFailuresAndNotToTheirSuccessors() throws Exception {
        settings.put("outbox.attempts.min-delay", "1h");
        Release shop = deploy(Shop.Placed.class, Settled.class, FailingBilling.class, PaymentLedger.class);
        for (int order = 0; order < 5; order++) {
            shop.fire(List.of(new Shop.Placed("o" + order, -1), new Settled("o" + order)));
        }
        awaitIdle();
        assertThat(row("orders@billing").status().waiting().value()).isEqualTo(10);

        String found = paste("outboxctl find");

        assertThat(found)
                .contains(
                        database.strings("SELECT id FROM outbox_published WHERE channel = 'orders' AND sequence = 1"));
        assertThat(found.lines().filter(line -> line.contains("outboxctl show")))
                .hasSize(5);
    }

    @Outboxed(aggregate = "order", type = "order.settled", channel = "orders")
    public record Settled(@AggregateId String order) {}

    @ApplicationScoped
    static class PaymentLedger {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(Settled event) {
            Shop.effect("ledger " + event.order());
        }
    }

    @Test
    void theRetriesOfAPoisonEventAreLoggedLessAndLessOften() throws SQLException {
        Release shop = deployShop();
        shop.fire(List.of(new Shop.Placed("42", -1)));
        failUntilAttempt(12, shop);
        int stackTraces = logged("OUTBOX-323").size();
        int retries = logged("OUTBOX-216").size();

        failUntilAttempt(40, shop);

        assertThat(logged("OUTBOX-323")).hasSize(stackTraces + 2);
        assertThat(logged("OUTBOX-216")).hasSize(retries + 2).last().asString().contains("attempts counted: 32");
    }

    private Release deployShop() {
        return deploy(Shop.Placed.class, FailingBilling.class);
    }

    private void failUntilAttempt(int attempt, Release shop) throws SQLException {
        for (int i = 0; i < attempt && !hasReached(attempt); i++) {
            passFiveMinutes(shop);
        }
        assertThat(hasReached(attempt)).isTrue();
    }

    private boolean hasReached(int attempt) throws SQLException {
        return !database.strings("SELECT id FROM outbox_waiting WHERE attempts >= ?", attempt)
                .isEmpty();
    }

    /** Five minutes are the longest delay, so every retry comes due. */
    private void passFiveMinutes(Release shop) throws SQLException {
        awaitIdle();
        shop.node().advance(Duration.ofMinutes(5));
        database.execute("UPDATE outbox_waiting SET available_at = now() WHERE reason = 'retry'");
        awaitIdle();
    }

    private void awaitIdle() {
        Deployed.eventually(() -> database.strings(DUE).isEmpty());
    }

    private static double failingEvents(Release shop) {
        shop.check();
        MeterRegistry registry =
                shop.application().beans().select(MeterRegistry.class).get();
        return registry.get("outbox.failing.events")
                .tag("channel", "orders@billing")
                .gauge()
                .value();
    }
}
