package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.serverdefaults.QuarkusService.CUSTOMER;
import static org.eeoutbox.tests.serverdefaults.QuarkusService.OPERATOR;
import static org.eeoutbox.tests.serverdefaults.QuarkusService.VIEWER;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outbox beside Quarkus's REST, security, Jackson, OpenTelemetry and YAML. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QuarkusServiceIT {

    private static final String MAPPED = "outbox.event.\"shop.Parcels$Weighed\".";

    @AutoClose
    private QuarkusProcess application;

    @AutoClose
    private QuarkusService service;

    @BeforeAll
    void start() throws IOException, SQLException {
        service = new QuarkusService();
        application = service.start(
                MAPPED + "aggregate=parcel",
                MAPPED + "type=weighed",
                MAPPED + "aggregate-id=id",
                MAPPED + "channel=audit");
    }

    @Test
    void itsQuarkusTestsPass() throws IOException {
        assertThat(service.project.maven("test")).contains("Tests run: 9, Failures: 0, Errors: 0, Skipped: 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "quarantine", "events", "scheduled", "consumers", "audit", "api/overview"})
    void theConsoleNeedsALoginAndARole(String page) {
        String path = "outbox-console/" + page;

        assertThat(application.get(path).statusCode()).isEqualTo(401);
        assertThat(application.getAs("admin:wrong", path).statusCode()).isEqualTo(401);
        assertThat(application.getAs(CUSTOMER, path).statusCode()).isEqualTo(403);
        assertThat(application.getAs(VIEWER, path).statusCode()).isEqualTo(200);
    }

    @Test
    void onlyAnOperatorActsInTheConsole() {
        String json = "{\"channel\":\"orders\",\"reason\":\"console\"}";

        assertThat(application.postAs(VIEWER, "outbox-console/api/pause", json).statusCode())
                .isEqualTo(403);
        assertThat(application
                        .postAs(OPERATOR, "outbox-console/api/pause", json)
                        .statusCode())
                .isEqualTo(200);
        assertThat(actors("console")).containsExactly("admin");
    }

    @Test
    void thePackagedApplicationStaysClosedInTheDevProfileAndObeysQuarkussSwitchForTraces()
            throws IOException, SQLException {
        try (QuarkusService other = new QuarkusService();
                QuarkusProcess process = other.start("quarkus.profile=dev", "quarkus.otel.sdk.disabled=true")) {
            assertThat(process.get("outbox-console/").statusCode()).isEqualTo(401);

            process.post("parcels", "id=untraced");
            assertThat(other.awaitEffect("untraced")).matches("0+");
        }
    }

    @Test
    void aTransactionLastsAsLongAsItsConsumersTimeoutUnlessTheMethodSetsItsOwn() throws IOException, SQLException {
        try (QuarkusService other = new QuarkusService();
                QuarkusProcess process = other.start(
                        "quarkus.transaction-manager.default-transaction-timeout=2s",
                        "outbox.consumer.timeout=10min",
                        "outbox.consumer.attempts.max=1")) {
            assertThat(process.post("reports", "").statusCode()).isEqualTo(204);

            eventually().untilAsserted(() -> {
                assertThat(other.database.rows("SELECT aggregate FROM effect"))
                        .containsExactlyInAnyOrder("inbox", "transaction", "mandatory");
                assertThat(other.database.rows("SELECT channel FROM outbox_quarantine"))
                        .containsExactly("reports@own");
            });
        }
    }

    @Test
    void withoutAPasswordTheExampleDoesNotStart() {
        assertThatThrownBy(() -> service.start("console.password=").close()).hasMessageContaining("embedded.users");
    }

    @Test
    void operationsTakeTheirCallerFromTheSecurityIdentity() {
        assertThat(application.get("admin/causes").body())
                .contains("outbox-viewer", "SecurityIdentity")
                .doesNotContain("Liberty");
        assertThat(application.getAs(CUSTOMER, "admin/causes").statusCode()).isEqualTo(403);
        assertThat(application.getAs(VIEWER, "admin/causes").body()).isEqualTo("0");
        assertThat(application.postAs(VIEWER, "admin/pause", "").statusCode()).isEqualTo(403);
        assertThat(application.postAs(OPERATOR, "admin/pause", "").statusCode()).isEqualTo(204);
        assertThat(actors("REST")).containsExactly("admin", "admin");
    }

    private List<String> actors(String reason) {
        return service.database.rows("SELECT actor FROM outbox_audit WHERE reason = '" + reason + "'");
    }

    @Test
    void theApplicationsOwnObserverStillGetsSecurityEvents() {
        assertThat(application.getAs(CUSTOMER, "admin/logins").body()).contains("carl");
    }

    @Test
    void aClassThatOnlyTheRunMapsIsCaptured() {
        assertThat(application.post("parcels/weigh", "id=weighed").statusCode()).isEqualTo(204);

        service.awaitEffect("weighed");
    }

    @Test
    void theApplicationsObjectMapperWritesAndReadsEvents() {
        application.post("parcels", "id=jackson&number=7");

        service.awaitEffect("jackson");
        eventually()
                .untilAsserted(() -> assertThat(
                                service.database.rows(
                                        "SELECT convert_from(payload, 'UTF8') FROM outbox_published WHERE aggregateid = 'jackson'"))
                        .containsExactly("{\"parcel_id\":\"jackson\",\"number\":7}"));
    }

    @Test
    void oneTraceLeadsFromTheRequestToTheConsumer() {
        String trace = application.post("parcels", "id=traced").body();

        assertThat(service.awaitEffect("traced")).isEqualTo(trace).doesNotMatch("0+");
    }

    @Test
    void aFailureIsLoggedInItsRequestsTrace() throws IOException, SQLException {
        // The event is quarantined, and other tests expect the shared service's quarantine to be empty.
        try (QuarkusService other = new QuarkusService();
                QuarkusProcess process = other.start("quarkus.log.console.format=trace=%X{traceId} %s%e%n")) {
            String trace = process.post("parcels", "id=refused&number=-1").body();

            eventually()
                    .untilAsserted(() -> assertThat(process.logText())
                            .contains("trace=" + trace + " OUTBOX-323", "trace=" + trace + " OUTBOX-217"));
        }
    }

    @Test
    void theMetricsStayWithMicrometer() {
        assertThat(application.get("q/metrics").body()).containsPattern("(?m)^outbox_");
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "billing"})
    void aYamlListNamesChannels(String channel) throws IOException {
        assertThat(application.post("parcels/append", "channel=" + channel).statusCode())
                .isEqualTo(204);

        service.awaitEffect("on-" + channel);
        assertThat(application.logText()).doesNotContain("OUTBOX-110");
    }
}
