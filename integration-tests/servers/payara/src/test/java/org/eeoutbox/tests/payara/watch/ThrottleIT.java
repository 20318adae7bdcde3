package org.eeoutbox.tests.payara.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.eeoutbox.lab.Http;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Page;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The application's commits reach the throttle with default settings, and its limit reaches the metrics. */
@ArquillianTest
@RunAsClient
class ThrottleIT {

    private static final int BACKLOG = 100_000;

    @ArquillianResource
    URL application;

    private final HttpClient http = Http.client();

    @Deployment(testable = false)
    static WebArchive war() {
        return new TestWar()
                .outbox()
                .classes(WatchedResource.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.channels", "throttled")
                .config("mp.messaging.outgoing.throttled.connector", "smallrye-kafka")
                .build();
    }

    @Test
    void aBacklogHasALimitOnlyWhileTheApplicationIsBusy() throws Exception {
        for (int i = 0; i < 100; i++) {
            commit();
        }
        assertThat(metric("outbox_throttle_limit")).isZero();

        addBacklog();
        await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(1)).until(() -> {
            for (int i = 0; i < 10; i++) {
                commit();
            }
            return metric("outbox_throttle_limit") >= 1_000;
        });

        await().atMost(Duration.ofMinutes(5))
                .until(() -> metric("outbox_throttle_limit") == 0
                        && metric("outbox_events_published_total") >= BACKLOG + metric("outbox_events_captured_total"));
    }

    private void commit() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(application + "api/throttled/t/commit/a"))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        assertThat(http.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
    }

    private double metric(String name) throws Exception {
        URL root = application.toURI().resolve("/").toURL();
        return new Scrape(Page.read(root, "metrics?scope=application")).value(name, Map.of());
    }

    private static void addBacklog() throws SQLException {
        try (Connection connection = Lab.database().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type,"
                    + " schema_version, content_type, occurred_at) SELECT 'throttled', i % 8, gen_random_uuid(), 'order',"
                    + " i, 't', 1, 'application/json', now() FROM generate_series(1, " + BACKLOG + ") i");
        }
    }
}
