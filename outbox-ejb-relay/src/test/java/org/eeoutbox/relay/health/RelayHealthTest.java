package org.eeoutbox.relay.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.connector.IncomingStatus.State;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.relay.messaging.IgnoredKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayHealthTest {

    private NodeStatus.Stores stores = new NodeStatus.Stores(true, List.of());
    private NodeStatus.Consumers consumers = new NodeStatus.Consumers(List.of(), false, List.of(), List.of());
    private List<IgnoredKey> ignored = List.of();

    private NodeStatus status() {
        return new NodeStatus(Optional.empty(), stores, consumers, Optional.empty(), ignored, false);
    }

    @Test
    void aNodeWhoseThreadsAreWithheldIsNotLive() {
        Verdict verdict = RelayHealth.live(new NodeStatus(
                Optional.empty(),
                new NodeStatus.Stores(true, List.of()),
                new NodeStatus.Consumers(List.of(), true, List.of(), List.of()),
                Optional.empty(),
                List.of(),
                true));

        assertThat(verdict.up()).isFalse();
        assertThat(verdict.data().get("threads")).contains("does not run", "OUTBOX-227");
    }

    @Test
    void failingStoresAreNamedAndKeepTheNodeReady() {
        stores = new NodeStatus.Stores(
                true,
                List.of(
                        new StoreStatus("acme", StoreStatus.State.UNAVAILABLE, Optional.of("details"), Map.of()),
                        new StoreStatus("globex", StoreStatus.State.MISCONFIGURED, Optional.of("details"), Map.of()),
                        new StoreStatus("initech", StoreStatus.State.AVAILABLE, Optional.empty(), Map.of())));

        assertThat(RelayHealth.ready(status()))
                .isEqualTo(new Verdict(
                        true,
                        Map.of(
                                "relay", "off",
                                "stores", "1 of 3 available",
                                "store acme", "unavailable",
                                "store globex", "misconfigured")));
        assertThat(RelayHealth.live(status()).up()).isTrue();
    }

    @Test
    void onlyIgnoredSecuritySettingsAndConnectorsAreNamedAndTheCheckStaysUp() {
        ignored = List.of(
                new IgnoredKey("a.group-id", IgnoredKey.Kind.SETTING, "advice"),
                new IgnoredKey("job.connector", IgnoredKey.Kind.CONNECTOR, "local"),
                new IgnoredKey("a.security-protocol", IgnoredKey.Kind.SECURITY, "advice"));

        assertThat(RelayHealth.channels(status()))
                .isEqualTo(new Verdict(
                        true,
                        Map.of(
                                "relay",
                                "off",
                                "setting a.security-protocol",
                                "has no effect: advice",
                                "setting job.connector",
                                "has no effect: local")));
    }

    @Test
    void aNodeWithoutItsListOfStoresIsLiveButNotReady() {
        stores = new NodeStatus.Stores(false, List.of());

        assertThat(RelayHealth.ready(status()).up()).isFalse();
        assertThat(RelayHealth.ready(status()).data()).containsEntry("stores", "unknown, since Tenants.stores() fails");
        assertThat(RelayHealth.live(status()).up()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "RECEIVING, false, true, true, true",
        "STARTING, false, true, true, true",
        "DISABLED, false, true, true, true",
        "UNKNOWN, false, true, true, true",
        "NOT_RECEIVING, false, false, true, true",
        "NOT_RECEIVING, false, true, true, false",
        "STOPPED, false, true, true, false",
        "STOPPED, true, false, false, true",
        "STOPPED, true, true, false, false"
    })
    void anIncomingChannelIsShownWithoutARelay(
            State state, boolean needsRestart, boolean readiness, boolean live, boolean ready) {
        var since = Optional.of(Instant.parse("2030-01-02T03:04:05.678Z"));
        consumers = new NodeStatus.Consumers(
                List.of(new IncomingStatus("orders", state, since, "details", needsRestart, false, Map.of(), 0, 0)),
                readiness,
                List.of(),
                List.of());

        assertThat(RelayHealth.live(status()).up()).isEqualTo(live);
        assertThat(RelayHealth.channels(status()).up()).isEqualTo(ready);
        assertThat(RelayHealth.channels(status()).data())
                .containsEntry("incoming orders", state.text() + " since 2030-01-02T03:04:05Z: details");
    }
}
