package org.eeoutbox.tests.multinode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every node calls a view in memory with the same events, so another node's open call is no sign of a crash. */
@NullMarked
@Tag("smoke")
class ViewReplicasIT extends Releases {
    private static final UUID KILLED = UUID.randomUUID();
    private static final UUID EVENT = UUID.randomUUID();
    private static final AtomicInteger CALLS = new AtomicInteger();
    private static volatile CompletableFuture<Boolean> mayReturn = new CompletableFuture<>();

    @ApplicationScoped
    static class View {
        @Incoming("orders")
        void on(Placed event) {
            CALLS.incrementAndGet();
            mayReturn.join();
        }
    }

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @BeforeEach
    void leaveTheRowOfAKilledNode() throws SQLException {
        CALLS.set(0);
        mayReturn = new CompletableFuture<>();
        useBroker(Deployed.Source.CONNECTOR);
        database.execute(
                "DELETE FROM outbox_call",
                "DELETE FROM outbox_node",
                "INSERT INTO outbox_node VALUES ('" + KILLED + "', 'orders', now())");
    }

    @AfterEach
    void endTheCalls() {
        mayReturn.complete(true);
    }

    /** A view may also commit its offsets, in a group for each node. */
    @ParameterizedTest
    @CsvSource({"6, ignore, retry", "1, ignore, skip", "1, throttled, retry"})
    void allReplicasLoadWithoutRecordingTheirCalls(int replicas, String commitStrategy, String onFailure)
            throws SQLException {
        settings.put("mp.messaging.incoming.orders.commit-strategy", commitStrategy);
        settings.put("outbox.consumer.orders.on-failure", onFailure);
        List<CompletableFuture<Void>> acks = new ArrayList<>();
        while (acks.size() < replicas) {
            acks.add(deployIdle(View.class).receive(EVENT));
            Deployed.eventually(() -> CALLS.get() == acks.size());
            assertThat(logged("OUTBOX-392")).isEmpty();
        }

        assertThat(database.strings("SELECT node FROM outbox_call")).isEmpty();
        mayReturn.complete(true);
        Deployed.eventually(() -> acks.stream().allMatch(CompletableFuture::isDone));
    }

    @ParameterizedTest
    @CsvSource({"billing, retry", "Printer, skip"})
    void aConsumerThatIsNoViewIsStillSparedAnEventThatKillsTheJvm(String consumer, String onFailure)
            throws SQLException {
        UUID call = UUID.nameUUIDFromBytes(("orders\n" + consumer + "\n\n" + EVENT).getBytes(UTF_8));
        database.execute("INSERT INTO outbox_call VALUES ('" + call + "', '" + KILLED + "', 2, now())");
        settings.put("outbox.consumer.orders.on-failure", onFailure);
        Release release = deploy(consumer.equals("billing") ? Billing.class : Printer.class);

        CompletableFuture<Void> ack = release.receive(EVENT);
        Deployed.eventually(() ->
                ack.isDone() || !release.node().engine().retryAge("orders").isZero());

        assertThat(database.strings("SELECT name FROM effect")).isEmpty();
    }
}
