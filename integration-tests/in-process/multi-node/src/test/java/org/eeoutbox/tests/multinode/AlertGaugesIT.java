package org.eeoutbox.tests.multinode;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.OutboxOperations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gauges behind OutboxConsumerFails and OutboxConsumerIsNotRunning agree with the status, and its advice clears them. */
class AlertGaugesIT extends Releases {

    private static final String FAILING = "outbox.consumer.failing";

    @Override
    DatabaseServer startServer() {
        return Postgres.builder().fsync(false).start();
    }

    @ParameterizedTest
    @CsvSource({"LOCAL, park", "LOCAL, retry", "LOOPBACK, park"})
    void aConsumerFailsOnlyUntilItsEventIsDiscarded(Deployed.Source source, String onFailure) throws SQLException {
        useBroker(source);
        settings.put("outbox.consumer.orders.on-failure", onFailure);
        settings.put("outbox.attempts.min-delay", "1h");
        Release shop = deploy(Shop.Placed.class, FailingBilling.class);
        shop.fire(List.of(new Shop.Placed("42", -1)));
        String failed = "SELECT id FROM outbox_waiting WHERE attempts > 0";
        Deployed.eventually(() -> !database.strings(failed).isEmpty());
        awaitFailing(shop, 1);

        operations().discard(UUID.fromString(database.strings(failed).get(0)), Deployed.WHY);

        awaitFailing(shop, 0);
    }

    @Test
    void aConsumerWhoseFailedEventsAreSkippedKeepsFailing() {
        useBroker(Deployed.Source.LOOPBACK);
        settings.put("outbox.consumer.orders.on-failure", "skip");
        settings.put("outbox.consumer.orders.attempts.max", "1");
        Release shop = deploy(Shop.Placed.class, FailingBilling.class);

        shop.fire(List.of(new Shop.Placed("42", -1)));
        awaitDrained();
        shop.check();

        assertThat(shop.gauge(FAILING)).isOne();
    }

    @Test
    @Tag("smoke")
    void anotherApplicationExportsAStoppedConsumerUntilItRunsOrIsForgotten() throws SQLException {
        useBroker(Deployed.Source.LOOPBACK);
        Release mail = reporting(Mailer.class);
        settings.put(GROUP, "billing");
        Release billing = reporting(Billing.class);
        assertThat(missingOn(mail)).isEmpty();

        stop(billing);
        assertThat(missingOn(mail)).containsExactly("orders@billing");

        database.execute("UPDATE outbox_report SET seen_at = seen_at - INTERVAL '2' DAY, stopped = FALSE");
        Release crashing = deployIdle(Placed.class, Billing.class);
        assertThat(missingOn(mail)).as("after two days, in a crash loop").containsExactly("orders@billing");
        stop(crashing);

        Release restored = reporting(Billing.class);
        assertThat(missingOn(mail)).isEmpty();

        stop(restored);
        gauges(mail).forEach(registry(mail)::remove);
        assertThat(missingOn(mail))
                .as("after a WAR has removed its gauges from a shared registry")
                .containsExactly("orders@billing");

        operations().forgetConsumer("orders", "billing", Deployed.WHY);
        assertThat(missingOn(mail)).isEmpty();
    }

    @Test
    void aConsumerThatAReleaseHasReplacedIsNotMissing() {
        stop(reporting(Billing.class));

        Release next = reporting(Mailer.class);

        assertThat(missingOn(next)).isEmpty();
        assertThat(gauges(next)).hasSize(1);
    }

    private OutboxOperations operations() {
        return new OperationsDatabase(database.operator, database.schema).as("olga");
    }

    private Release reporting(Class<?> consumer) {
        Release release = deploy(Placed.class, consumer);
        release.node().report();
        return release;
    }

    private static void awaitFailing(Release release, int value) {
        Deployed.eventually(() -> {
            release.check();
            return release.gauge(FAILING) == value;
        });
    }

    private List<String> missingOn(Release release) {
        release.node().advance(Duration.ofMinutes(1));
        release.node().report();
        List<String> missing = gauges(release).stream()
                .filter(gauge -> gauge.value() == 1)
                .map(gauge ->
                        gauge.getId().getTag("channel") + "@" + gauge.getId().getTag("consumer"))
                .toList();
        assertThat(overview().rows())
                .filteredOn(row -> row.cause().equals("not-running"))
                .map(row -> row.status().name())
                .isEqualTo(missing);
        return missing;
    }

    private static Collection<Gauge> gauges(Release release) {
        return registry(release).find("outbox.consumer.missing").gauges();
    }

    private static MeterRegistry registry(Release release) {
        return release.application().beans().select(MeterRegistry.class).get();
    }
}
