package org.eeoutbox.tests.payara.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.core.ConditionFactory;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eeoutbox.lab.Http;
import org.eeoutbox.tests.Lab;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Health with default settings. The outage precedes the first ack, so the relay also has to reconnect. */
@ArquillianTest
@RunAsClient
class ReadinessIT {

    private static final String CHANNEL = "mp.messaging.outgoing.ready.";

    @ArquillianResource
    URL application;

    private final HttpClient http = Http.client();

    @Deployment(testable = false)
    static WebArchive war() {
        return new TestWar()
                .outbox()
                .classes(WatchedResource.class, KafkaSettings.class, SharedSettings.class)
                .unit(Server.current().dataSource())
                .config("outbox.schema", "create")
                .config("outbox.channels", "ready")
                .config(CHANNEL + "connector", "smallrye-kafka")
                .config(CHANNEL + "max.block.ms", "2000")
                .config(CHANNEL + "value.serializer", "org.apache.kafka.common.serialization.ByteArraySerializer")
                .build()
                .addAsServiceProvider(ConfigSource.class, SharedSettings.class);
    }

    @Test
    void theServerStaysReadyDuringABrokerOutageAndReportsIt() throws Exception {
        eventually().until(() -> call("GET", "/health/ready").statusCode() == 200);
        Lab.kafka().kill();
        try {
            eventually().until(() -> call("GET", "/health/ready").body().contains("broker unreachable"));
            assertThat(call("POST", "api/ready/t/commit/a").statusCode()).isEqualTo(200);
            awaitMetric("outbox_breaker_open");
            assertThat(call("GET", "/health/ready").statusCode()).isEqualTo(200);
        } finally {
            Lab.kafka().start();
        }
        awaitMetric("outbox_events_published_total");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", Lab.kafka().bootstrapServers()))) {
            assertThat(admin.listTopics().names().get()).contains("from-the-map");
        }
    }

    @Test
    void aSecuritySettingWithoutEffectIsNamedInTheDetails() throws Exception {
        eventually().until(() -> call("GET", "/health/ready").statusCode() == 200);

        assertThat(call("GET", "/health/ready").body())
                .contains("setting " + SharedSettings.KEY, "mp.messaging.connector.smallrye-kafka.security.protocol");
    }

    private void awaitMetric(String name) {
        eventually()
                .untilAsserted(() -> assertThat(
                                call("GET", "/metrics?scope=application").body())
                        .containsPattern(name + "[{].*ready.*[}] 1"));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(500));
    }

    private HttpResponse<String> call(String method, String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(application.toURI().resolve(path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
