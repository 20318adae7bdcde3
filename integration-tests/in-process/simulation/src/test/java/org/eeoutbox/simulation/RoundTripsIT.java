package org.eeoutbox.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.simulation.RecordedNode.eventually;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import javax.naming.NamingException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.simulation.host.Databases;
import org.eeoutbox.spi.ShardId;
import org.eeoutbox.spi.Tenants;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What one local event sends to PostgreSQL between its commit and that of its effect, and what the saved round trips must not
 * hide: a parked predecessor, or an aborted transaction. Nothing polls meanwhile.
 */
@Tag("smoke")
class RoundTripsIT {

    @AutoClose
    private static final Databases POSTGRESQL = new Databases(Databases.Product.POSTGRESQL);

    private static final DriverCalls CALLS = new DriverCalls(() -> true);

    /** Measured by running the same test with the jars of release 10. */
    private static final int IDLE_ROUND_TRIPS_OF_RELEASE_10 = 150;

    @AutoClose
    private RecordedNode server;

    @Outboxed(aggregate = "order", type = "order.placed", channel = "orders")
    public record Placed(@AggregateId String order, String name) {}

    record Billed() {}

    @ApplicationScoped
    static class Shop {

        @Inject
        Event<Object> events;

        @Transactional
        void fire(List<Placed> all) {
            all.forEach(events::fire);
        }

        @Incoming("orders")
        @Idempotent("billing")
        void bill(Placed event) throws SQLException, NamingException {
            if (event.name().equals("poison")) {
                throw new IllegalArgumentException("Cannot bill it");
            }
            try (Connection connection = RecordedNode.connection()) {
                Sql.verbatim(connection).update("INSERT INTO effect VALUES (?)", event.name());
                if (event.name().equals("catches an error")) {
                    assertThatThrownBy(() -> Sql.verbatim(connection).execute("SELECT 1 / 0"))
                            .isInstanceOf(SQLException.class);
                }
            }
            events.fire(new Billed());
        }

        void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) Billed billed) {
            CALLS.endWithCommit();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"retry", "park"})
    void anEventTakesSevenRoundTripsToItsEffect(String onFailure) throws SQLException {
        deploy(onFailure);
        deliver(new Placed("a", "first"));
        deliver(new Placed("a", "second"));

        assertThat(deliver(new Placed("a", "third"))).hasSize(7);
        assertThat(server.strings("SELECT name FROM effect")).containsExactlyInAnyOrder("first", "second", "third");
    }

    @Test
    void parkedEventsHoldBackTheirSuccessorsAndCostOthersNothing() throws SQLException {
        deploy("park");
        deliver(new Placed("a", "first"));
        deliver(new Placed("a", "second"));

        deliver(new Placed("b", "poison"), new Placed("b", "in the same claim"));
        deliver(new Placed("b", "in a later claim"));
        eventually(() -> server.strings("SELECT id FROM outbox_waiting").size() == 3);

        assertThat(deliver(new Placed("a", "third"))).hasSize(7);
        assertThat(server.strings("SELECT name FROM effect")).containsExactlyInAnyOrder("first", "second", "third");
    }

    /** PostgreSQL turns the commit into a rollback, and its driver reports success. */
    @Test
    void anEventWhoseTransactionWasAbortedIsKeptForARetry() throws SQLException {
        deploy("retry");

        deliver(new Placed("a", "catches an error"));
        // On a busy machine, the call outlasts its claim.
        eventually(() -> !server.strings("SELECT reason FROM outbox_waiting").contains("running"));

        assertThat(server.strings("SELECT name FROM effect")).isEmpty();
        assertThat(server.strings("SELECT error FROM outbox_waiting"))
                .singleElement()
                .asString()
                .contains("PostgreSQL has aborted its transaction");
    }

    @Test
    void anIdleNodesHeartbeatsSendNoMoreThanInRelease10() throws SQLException {
        AtomicLong clock = new AtomicLong();
        deploy("park", clock::get);
        idleForAMinute(clock);

        CALLS.begin();
        idleForAMinute(clock);

        assertThat(CALLS.recorded())
                .filteredOn(call -> !call.equals("validation"))
                .hasSizeBetween(60, IDLE_ROUND_TRIPS_OF_RELEASE_10);
    }

    private void idleForAMinute(AtomicLong clock) {
        Runnable heartbeats = () -> {
            for (int second = 0; second < 60; second++) {
                clock.addAndGet(Duration.ofSeconds(1).toNanos());
                server.node.tick();
                server.node.report();
            }
        };
        CompletableFuture.runAsync(heartbeats, task -> server.newThread(task).start())
                .join();
    }

    private void deploy(String onFailure) throws SQLException {
        deploy(onFailure, System::nanoTime);
    }

    private void deploy(String onFailure, LongSupplier clock) throws SQLException {
        Map<String, String> settings = Map.of(
                "outbox.attempts.min-delay", "1h",
                "outbox.attempts.max-delay", "1h",
                "outbox.consumer.orders.on-failure", onFailure);
        server = new RecordedNode(
                POSTGRESQL.create(CALLS::through), settings, List.of(Placed.class, Shop.class), clock, clock);
        server.node.startConsumers();
    }

    private record Commit(Set<ShardId> shards, List<Captured> events) implements CapturedEvents {}

    /** Commits events of one aggregate, waits until they are settled, and returns the round trips up to the first effect. */
    private List<String> deliver(Placed... events) throws SQLException {
        server.application.call(() -> {
            server.application.beans().select(Shop.class).get().fire(List.of(events));
            return true;
        });
        String pending = "SELECT shard FROM outbox_event WHERE channel = 'orders'";
        List<String> shards = server.strings(pending);
        CALLS.begin();
        shards.stream()
                .findFirst()
                .ifPresent(shard -> server.node.committed(new CommittedEvents(
                        new Commit(Set.of(new ShardId("orders", Integer.parseInt(shard))), List.of()),
                        Tenants.DEFAULT_STORE)));
        eventually(() -> server.strings(pending).isEmpty());
        return CALLS.recorded();
    }
}
