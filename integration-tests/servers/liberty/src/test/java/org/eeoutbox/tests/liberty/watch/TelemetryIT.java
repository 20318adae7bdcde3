package org.eeoutbox.tests.liberty.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.eeoutbox.tests.Page;
import org.eeoutbox.tests.Server;
import org.eeoutbox.tests.TestWar;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.OperateOnDeployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** MicroProfile 7 has no MicroProfile Metrics, so metrics go through MicroProfile Telemetry. */
@ArquillianTest
@RunAsClient
@EnabledIfSystemProperty(named = "outbox.tests.microprofile", matches = "7")
class TelemetryIT {

    private static final int EVENTS = 20;

    private static final List<Double> SECONDS =
            List.of(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 60.0);

    private static final OtlpMetrics RECEIVER = new OtlpMetrics();

    @ArquillianResource
    Deployer deployer;

    @Deployment(name = "exporting", testable = false)
    static WebArchive exporting() {
        return war("exporting.war")
                .classes(Measured.class)
                .config("outbox.channels", "measured")
                .config("otel.sdk.disabled", "false")
                .config("otel.traces.exporter", "none")
                .config("otel.logs.exporter", "none")
                .config("otel.exporter.otlp.protocol", "http/protobuf")
                .config("otel.exporter.otlp.endpoint", RECEIVER.endpoint())
                .config("otel.metric.export.interval", "500")
                .build();
    }

    @Deployment(name = "silent", testable = false, managed = false)
    static WebArchive silent() {
        return war("silent.war").config("outbox.relay", "off").build();
    }

    private static TestWar war(String name) {
        return new TestWar(name).outbox().unit(Server.current().dataSource()).config("outbox.schema", "create");
    }

    @AfterAll
    static void stop() {
        RECEIVER.close();
    }

    @Test
    @OperateOnDeployment("exporting")
    void theDashboardAndTheAlertsFindTheirSeriesAndBuckets(@ArquillianResource URL application) throws IOException {
        for (int i = 0; i < EVENTS; i++) {
            assertThat(Page.read(application, "api/events/" + i)).isEqualTo("appended");
        }

        List<String> queried = queriedSeries();
        assertThat(queried).hasSizeGreaterThan(15);
        eventually().untilAsserted(() -> {
            assertThat(RECEIVER.latest().keySet()).containsAll(queried);
            assertThat(counter("outbox_events_captured_total")).isEqualTo(EVENTS);
            assertThat(counter("outbox_events_published_total")).isEqualTo(EVENTS);
            assertThat(histogram("outbox_commit_to_ack_seconds").getCount()).isEqualTo(EVENTS);
        });
        for (String name : List.of("commit_to_ack", "send", "consumer_call", "consumer_lag")) {
            assertThat(histogram("outbox_" + name + "_seconds").getExplicitBoundsList())
                    .isEqualTo(SECONDS);
        }
        assertThat(histogram("outbox_batch_size").getExplicitBoundsList())
                .containsExactly(1.0, 2.0, 5.0, 10.0, 20.0, 50.0, 100.0, 200.0, 500.0, 1000.0);
        // No call is shorter than 30 ms, so no percentile can be below 25 ms.
        HistogramDataPoint calls = histogram("outbox_consumer_call_seconds");
        assertThat(calls.getMin()).isBetween(Measured.CALL_MILLIS / 1e3, 60.0);
        assertThat(calls.getBucketCountsList().subList(0, 3)).containsOnly(0L);
    }

    @Test
    @OperateOnDeployment("exporting")
    void theHealthChecksAreThere(@ArquillianResource URL application) throws IOException {
        URL root = URI.create(application.toString()).resolve("/").toURL();
        // The server as a whole is DOWN, because it waits for LibertyLogIT's application.
        for (String check : List.of("outbox-relay", "outbox-tables", "outbox-channels")) {
            String up = "\"" + check + "\",\"status\":\"UP\"";
            eventually()
                    .untilAsserted(() -> assertThat(Page.read(root, "health")).contains(up));
        }
    }

    @Test
    @OperateOnDeployment("exporting")
    void anApplicationWithoutTheSdkLogsOnceThatItExportsNothing() throws IOException {
        int before = log().length();

        deployer.deploy("silent");
        deployer.undeploy("silent");

        assertThat(log().substring(before))
                .containsOnlyOnce("OUTBOX-260")
                .contains("otel.sdk.disabled=false")
                .doesNotContain("OUTBOX-205");
    }

    private static String log() throws IOException {
        return Files.readString(Server.current().log(), StandardCharsets.ISO_8859_1);
    }

    private static List<String> queriedSeries() throws IOException {
        Path docs = Path.of("../../../docs/operations");
        return Pattern.compile("\\boutbox_[a-z_]+")
                .matcher(Files.readString(docs.resolve("grafana-dashboard.json"))
                        + Files.readString(docs.resolve("alerts.yml")))
                .results()
                .map(MatchResult::group)
                .distinct()
                // Only with CDC.
                .filter(name -> !name.equals("outbox_log_retained_bytes"))
                // Only with an incoming channel of the outbox's own connectors.
                .filter(name -> !name.matches("outbox_consumer_(receiving|records_lost_total|partition_lag)"))
                .toList();
    }

    private static long counter(String name) {
        return RECEIVER.latest().get(name).getSum().getDataPointsList().stream()
                .filter(point -> isOfTheChannel(point.getAttributesList()))
                .findFirst()
                .orElseThrow()
                .getAsInt();
    }

    private static HistogramDataPoint histogram(String name) {
        return RECEIVER.latest().get(name + "_bucket").getHistogram().getDataPointsList().stream()
                .filter(point -> isOfTheChannel(point.getAttributesList()))
                .findFirst()
                .orElseThrow();
    }

    /** Parked events count under a channel of their own. */
    private static boolean isOfTheChannel(List<KeyValue> labels) {
        return labels.stream()
                .anyMatch(label -> label.getKey().equals("channel")
                        && label.getValue().getStringValue().equals("measured"));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(500));
    }
}
