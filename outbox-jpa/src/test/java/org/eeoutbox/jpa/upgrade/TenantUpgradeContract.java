package org.eeoutbox.jpa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.capture.DirectCapture;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's store and operations carry on with the tenants and requested waits that releases since the fourth have stored. Every
 * aggregate has the id 42. ReleasedTenantsTest delivers the events to consumers.
 */
abstract class TenantUpgradeContract extends RequestUpgradeContract {

    private static final String ACME = "acme";
    private static final String ODD = "a/b% é漢";

    TenantUpgradeContract(String product) {
        super(product);
    }

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @MethodSource("releasesWithTenants")
    @interface WithTenants {}

    static Stream<Release> releasesWithTenants() {
        return Release.since(Release.FOURTH);
    }

    private void restoreTenants(Release release) throws Exception {
        restore(release, "tenants");
    }

    @WithTenants
    void operatorsFindAndEraseEachTenantsEvents(Release release) throws Exception {
        restoreTenants(release);
        assertThat(eventsOf(ACME)).map(event -> event.aggregate().id()).containsOnly("acme/42");
        assertThat(eventsOf(ODD)).map(event -> event.aggregate().id()).containsOnly("a%2Fb%25 é漢/42");
        assertThat(statesOf(ACME))
                .containsExactly(
                        "deadlines scheduled",
                        "orders PUBLISHED",
                        "orders PUBLISHED",
                        "orders PUBLISHED",
                        "orders@mailer blocked",
                        "orders@mailer retry-after",
                        "payments@billing PENDING",
                        "shipments PENDING",
                        "shipments PUBLISHED");
        List<String> ofOdd = statesOf(ODD);
        assertThat(ofOdd)
                .containsExactly(
                        "deadlines scheduled",
                        "orders PUBLISHED",
                        "orders PUBLISHED",
                        "orders PUBLISHED",
                        "orders@mailer QUARANTINED",
                        "orders@mailer blocked",
                        "payments@billing PENDING",
                        "shipments blocked",
                        "shipments retry-after");
        assertThat(statesOf("initech")).containsExactly("payments@billing PENDING");

        operations.erase(AggregateKey.ofTenant(ACME, "orders", "order", "42"), true, INTENT);
        assertThat(statesOf(ACME)).isNotEmpty().noneMatch(state -> state.startsWith("orders"));
        assertThat(statesOf(ODD)).isEqualTo(ofOdd);
    }

    @WithTenants
    void requestedWaitsKeepTheirTimeAndCauseAndHaveUsedNoAttempt(Release release) throws Exception {
        restoreTenants(release);

        assertThat(find(EventState.WAITING))
                .filteredOn(event -> event.waiting().orElseThrow().reason().equals("retry-after"))
                .hasSize(2)
                .allSatisfy(event -> {
                    assertThat(Duration.between(
                                    event.occurredAt(),
                                    event.waiting().orElseThrow().until().orElseThrow()))
                            .isCloseTo(Duration.ofHours(12), Duration.ofMinutes(1));
                    assertThat(event.failure().orElseThrow().attempts()).isZero();
                    assertThat(event.failure().orElseThrow().error()).contains("Rate limit " + TEXT);
                });
        assertThat(publish(Set.of("payments@billing")))
                .map(copy -> tenantOf(copy) + ": " + copy.message().headers().getOrDefault("outbox.failure", "none"))
                // Since the fifth release, a stack trace follows.
                .map(failure -> release == Release.FOURTH
                        ? failure
                        : failure.lines().findFirst().orElseThrow())
                .containsExactlyInAnyOrder(
                        "acme: 43200000 Rate limit " + TEXT, ODD + ": permanent Invalid " + TEXT, "initech: none");
    }

    @WithTenants
    void eachTenantsAggregateContinuesInItsOwnOrder(Release release) throws Exception {
        restoreTenants(release);
        for (String tenant : List.of(ACME, ODD)) {
            OutboxMessage message = OutboxMessage.about("order", "42")
                    .type("shipped")
                    .channel("shipments")
                    .json("{\"id\":\"42\",\"note\":\"new\"}")
                    .build();
            DirectCapture.append(application, schema, SHARDS, QualifiedId.qualify(Optional.of(tenant), message));
        }
        republishQuarantine();

        List<OutboxEvent> shipments = publish(Set.of("shipments"));
        assertThat(notesOf(ACME, shipments)).containsExactly("2 pending", "3 new");
        assertThat(notesOf(ODD, shipments)).containsExactly("1 wait", "2 behind", "3 new");
        List<OutboxEvent> copies = publish(Set.of("orders@mailer"));
        assertThat(notesOf(ACME, copies)).containsExactly("1 wait", "2 behind");
        assertThat(notesOf(ODD, copies)).containsExactly("1 reject", "2 behind");
    }

    private List<EventInfo> eventsOf(String tenant) {
        List<EventInfo> events = Stream.of(EventState.values())
                .flatMap(state ->
                        operations
                                .find(EventCriteria.in(state).tenant(tenant), 100, Optional.empty())
                                .events()
                                .stream())
                .toList();
        assertThat(events).allSatisfy(event -> {
            assertThat(event.tenant()).contains(tenant);
            assertThat(event.plainAggregateId()).isEqualTo("42");
        });
        return events;
    }

    private List<String> statesOf(String tenant) {
        return eventsOf(tenant).stream()
                .map(event -> event.aggregate().channel() + " "
                        + event.waiting()
                                .map(EventInfo.Waiting::reason)
                                .orElse(event.state().name()))
                .sorted()
                .toList();
    }

    private static String tenantOf(OutboxEvent event) {
        return event.message().extensions().get("outboxtenant");
    }

    private static List<String> notesOf(String tenant, List<OutboxEvent> events) {
        return events.stream()
                .filter(event -> tenant.equals(tenantOf(event)))
                .map(event -> event.sequence().orElseThrow() + " "
                        + new String(event.message().payload().orElseThrow(), UTF_8).split("\"", -1)[7])
                .toList();
    }
}
