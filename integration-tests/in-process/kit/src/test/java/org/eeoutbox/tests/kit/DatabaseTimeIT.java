package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Prints the time of one test on PostgreSQL beside H2, from deployment to clean-up. The two take turns in one JVM. */
class DatabaseTimeIT {
    private static final int WARM_UP = 5;
    private static final int MEASURED = 21;

    @Test
    void printsTheMedians() {
        List<Long> onH2 = new ArrayList<>();
        List<Long> onPostgres = new ArrayList<>();
        try (Postgres server = Postgres.startNonDurable()) {
            for (int i = 0; i < WARM_UP + MEASURED; i++) {
                onH2.add(millisOn(""));
                onPostgres.add(millisOn(server.jdbcUrl() + "?user=" + server.user()));
            }
        }
        System.out.printf(
                "One test takes %d ms on H2 and %d ms on PostgreSQL: %.2f times as long.%n",
                median(onH2), median(onPostgres), (double) median(onPostgres) / median(onH2));
    }

    private static long millisOn(String url) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        System.setProperty(ScratchDatabaseContract.URL, url);
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(Sample.class))
                                    .build(),
                            listener);
        } finally {
            System.clearProperty(ScratchDatabaseContract.URL);
        }
        assertThat(listener.getSummary().getTestsSucceededCount()).isOne();
        return listener.getSummary().getTimeFinished() - listener.getSummary().getTimeStarted();
    }

    private static long median(List<Long> times) {
        return times.stream().skip(WARM_UP).sorted().toList().get(MEASURED / 2);
    }

    @OutboxTest(beans = Shop.class)
    static class Sample {
        @Inject
        Shop.Orders orders;

        @Inject
        Shop.Billing billing;

        @Test
        void billsAnOrder(TestOutbox outbox) {
            orders.place("tea");
            outbox.relay();
            assertThat(billing.billed()).containsExactly("tea");
        }
    }
}
