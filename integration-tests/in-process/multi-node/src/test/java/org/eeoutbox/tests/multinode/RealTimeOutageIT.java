package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.Test;

/** A service is down for twelve minutes, while events that do not need it keep closing the circuit breaker. No clock or delay is changed. */
class RealTimeOutageIT extends Releases {

    private static final int EVENTS = 360;
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @Test
    void theConsumerCatchesUpWithoutAnOperator() throws SQLException {
        Release shop = deploy(Shop.Placed.class, FailingBilling.class);
        FailingBilling.serviceIsDown = true;
        List<Shop.Placed> events = new ArrayList<>();
        long start = System.nanoTime();
        for (int i = 0; i < EVENTS; i++) {
            long due = INTERVAL.multipliedBy(i).toNanos();
            Deployed.eventually(() -> System.nanoTime() - start >= due);
            events.add(new Shop.Placed("order-" + i % 240, i));
            shop.fire(List.of(events.get(i)));
        }
        List<String> beyondTen = database.strings("SELECT id FROM outbox_waiting WHERE attempts >= 10");
        assertThat(beyondTen)
                .as("the events that ten attempts would have quarantined")
                .isNotEmpty();

        FailingBilling.serviceIsDown = false;
        long back = System.nanoTime();
        await().atMost(Duration.ofMinutes(15))
                .pollInterval(INTERVAL)
                .until(() -> database.strings("SELECT id FROM outbox_event UNION ALL SELECT id FROM outbox_waiting")
                        .isEmpty());

        assertThat(database.strings("SELECT id FROM outbox_quarantine")).isEmpty();
        FailingBilling.assertBilledOnceAndInOrder(database, events);
        System.out.printf(
                "outage: %d events had used ten attempts; drained after %s%n",
                beyondTen.size(), Duration.ofNanos(System.nanoTime() - back));
    }
}
