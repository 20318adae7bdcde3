package org.eeoutbox.tests.multinode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Link;
import org.eeoutbox.simulation.host.ProductionDatabase;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node starts after three kills, during each of which two calls were hanging. They still hang. */
@Tag("smoke")
class HangingSuspectsIT {

    private static final int HANGS_FROM = 1_000;

    private final AtomicInteger hangingCalls = new AtomicInteger();
    private final CompletableFuture<Void> mended = new CompletableFuture<>();

    @Outboxed(aggregate = "customer", type = "customer.joined", channel = "customers")
    public record Joined(@AggregateId String customer) {}

    @ApplicationScoped
    static class Welcome {
        @Incoming("customers")
        @Idempotent("welcome")
        void joined(Joined event) {
            Shop.effect("welcome " + event.customer());
        }
    }

    @AfterEach
    void reset() {
        mended.complete(null);
        Shop.billing = event -> {};
    }

    @Test
    void soundEventsWaitWithoutAThreadAndOnlyForOneOfThem() throws Exception {
        Shop.billing = event -> {
            if (event.quantity() >= HANGS_FROM) {
                hangingCalls.incrementAndGet();
                mended.join();
            }
        };
        try (var database =
                        new ProductionDatabase(Postgres.builder().fsync(false).start());
                Application shop = new Application(
                        database.nodes,
                        Map.of("outbox.source", Node.SOURCE, "outbox.shards", Integer.toString(Node.SHARDS)),
                        List.of(
                                Placed.class,
                                Joined.class,
                                Welcome.class,
                                Shop.Orders.class,
                                Shop.Billing.class,
                                Shop.Shipping.class))) {
            fire(shop, new Placed("a", HANGS_FROM), new Placed("b", HANGS_FROM + 1));
            recordKills(database, shop);

            try (Node node = new Node(shop, database.nodes.source(), false, new Link())) {
                node.startHeartbeats();
                Deployed.eventually(() -> hangingCalls.get() == 1);
                fire(shop, new Placed("c", 1), new Joined("d"));
                Deployed.eventually(() -> !database.strings(
                                "SELECT id FROM outbox_waiting WHERE aggregateid = 'd' AND error LIKE '%It is next%'")
                        .isEmpty());
                assertThat(soundEffects(database)).isEmpty();

                node.advance(Duration.ofMinutes(1));
                Deployed.eventually(() -> soundEffects(database).size() == 3);
                assertThat(hangingCalls).hasValue(1);

                mended.complete(null);
                node.advance(Duration.ofMinutes(1));
                Deployed.eventually(
                        () -> database.strings("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting")
                                .isEmpty());
                assertThat(database.strings("SELECT id FROM outbox_published WHERE channel NOT LIKE '%@%'"))
                        .hasSize(4);
                assertThat(database.strings("SELECT name FROM effect"))
                        .hasSize(7)
                        .doesNotHaveDuplicates();
            }
        }
    }

    private static List<String> soundEffects(ProductionDatabase database) throws SQLException {
        return database.strings("SELECT name FROM effect WHERE name LIKE '% _'");
    }

    private static void fire(Application shop, Object... events) {
        shop.call(() -> {
            shop.beans().select(Shop.Orders.class).get().fire(List.of(events));
            return true;
        });
    }

    /** Writes the rows that the killed nodes would have left for all pending events. */
    private static void recordKills(ProductionDatabase database, Application shop) throws SQLException {
        CallJournal journal =
                shop.call(() -> shop.beans().select(NodeDirectory.class).get().journal());
        UUID killed = UUID.randomUUID();
        journal.renew(killed, Set.of("orders"));
        for (String id : database.strings("SELECT id FROM outbox_event")) {
            journal.begin(UUID.nameUUIDFromBytes(("orders\nbilling\n\n" + id).getBytes(UTF_8)), killed, 1);
        }
    }
}
