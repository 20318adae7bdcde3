package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outboxed;
import org.eeoutbox.internal.log.Release;
import org.eeoutbox.operations.ChannelStatus.State;
import org.junit.jupiter.api.BeforeEach;

/** The consumers of a shop, and nodes that take turns at its events. */
abstract class RollingReleases extends Releases {

    static final List<String> ORDERS = List.of("a", "b", "c");
    static final Duration GRACE = Duration.ofMinutes(1);

    @Outboxed(aggregate = "order", type = "order.changed", channel = "orders")
    public record Changed(@AggregateId String order, int step) {}

    @Outboxed(aggregate = "order", type = "order.paid", channel = "orders")
    public record Paid(@AggregateId String order, int step) {}

    @ApplicationScoped
    static class Ledger {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(Changed event) {
            Shop.effect("ledger " + event.order() + " " + event.step());
        }
    }

    @ApplicationScoped
    static class LedgerOfPayments {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(Paid event) {
            Shop.effect("ledger " + event.order() + " " + event.step());
        }
    }

    @ApplicationScoped
    static class FailingLedgerOfPayments {
        @Incoming("orders")
        @Idempotent("ledger")
        void on(Paid event) {
            throw new IllegalStateException("The canary has a bug.");
        }
    }

    @ApplicationScoped
    static class Journal {
        @Incoming("orders")
        @Idempotent("journal")
        void on(Changed event) {
            Shop.effect("journal " + event.order() + " " + event.step());
        }
    }

    @ApplicationScoped
    static class Mails {
        @Incoming("orders")
        @Idempotent("mailer")
        void on(Changed event) {
            Shop.effect("mailer " + event.order() + " " + event.step());
        }
    }

    @ApplicationScoped
    static class Prints {
        @Incoming("orders")
        void on(Changed event) {
            Shop.effect("printer " + event.order() + " " + event.step());
        }
    }

    private int steps;

    @BeforeEach
    void configure() {
        steps = 0;
        // One call at a time would keep most of the order by itself.
        settings.put("outbox.consumer.orders.concurrency", "4");
    }

    /** The node polls only once it is passed to {@link #deliverOn}. */
    Release start(Class<?>... consumers) {
        Release release = deploy(Stream.concat(Stream.of(Changed.class, Paid.class), Stream.of(consumers))
                .toArray(Class<?>[]::new));
        release.node().report();
        release.node().stopHeartbeats();
        return release;
    }

    /** Lets each node in turn deliver a change and a payment of every order. The last one keeps polling. */
    void deliverOn(Release... nodes) {
        for (Release release : nodes) {
            Stream.of(nodes).forEach(each -> each.node().stopHeartbeats());
            List<Object> events = new ArrayList<>();
            ORDERS.forEach(order -> events.addAll(List.of(new Changed(order, steps + 1), new Paid(order, steps + 2))));
            steps += 2;
            release.fire(events);
            release.node().startHeartbeats();
            Deployed.eventually(() -> !unpublished().contains("orders"));
        }
    }

    List<String> unpublished() throws SQLException {
        return database.strings("SELECT channel FROM outbox_event UNION ALL SELECT channel FROM outbox_waiting");
    }

    void assertSteps(String consumer, Integer... expected) throws SQLException {
        awaitDrained();
        for (String order : ORDERS) {
            assertThat(effectsOf(consumer + " " + order + " "))
                    .as("%s of order %s", consumer, order)
                    .map(Integer::valueOf)
                    .containsExactly(expected);
        }
    }

    List<String> effectsOf(String prefix) throws SQLException {
        return database.strings("SELECT name FROM effect WHERE name LIKE ? ORDER BY id", prefix + "%").stream()
                .map(name -> name.substring(prefix.length()))
                .toList();
    }

    void assertNothingToDo(Release... nodes) {
        for (Release each : nodes) {
            each.node().startHeartbeats();
            each.check();
        }
        assertThat(overview().rows()).allMatch(row -> row.status().state() == State.OK);
        assertThat(inspection.consumerGaps()).isEmpty();
        assertThat(logged("OUTBOX-386")).isEmpty();
    }

    Release startAs(String source, Class<?>... consumers) {
        settings.put("outbox.source", source);
        settings.remove("outbox.source", "");
        return start(consumers);
    }
}
