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

    @Test
    void failingStoresAreNamedAndKeepTheNodeReady() {
        RelayHealth health = new RelayHealth();
        health.started(null);
        health.stores(() -> List.of(
                new StoreStatus("acme", StoreStatus.State.UNAVAILABLE, Optional.of("details"), Map.of()),
                new StoreStatus("globex", StoreStatus.State.MISCONFIGURED, Optional.of("details"), Map.of()),
                new StoreStatus("initech", StoreStatus.State.AVAILABLE, Optional.empty(), Map.of())));

        assertThat(health.ready())
                .isEqualTo(new Verdict(
                        true,
                        Map.of(
                                "relay", "off",
                                "stores", "1 of 3 available",
                                "store acme", "unavailable",
                                "store globex", "misconfigured")));
        assertThat(health.live().up()).isTrue();
    }

    @Test
    void onlyIgnoredSecuritySettingsAreNamedAndTheCheckStaysUp() {
        RelayHealth health = new RelayHealth();
        health.started(null);
        health.ignored(List.of(
                new IgnoredKey("a.group-id", IgnoredKey.Kind.SETTING, "advice"),
                new IgnoredKey("a.security-protocol", IgnoredKey.Kind.SECURITY, "advice")));

        assertThat(health.channels())
                .isEqualTo(new Verdict(
                        true, Map.of("relay", "off", "setting a.security-protocol", "has no effect: advice")));
    }

    @Test
    void aNodeWithoutItsListOfStoresIsLiveButNotReady() {
        RelayHealth health = new RelayHealth();
        health.started(null);
        health.storeList(() -> false);

        assertThat(health.ready().up()).isFalse();
        assertThat(health.ready().data()).containsEntry("stores", "unknown, since Tenants.stores() fails");
        assertThat(health.live().up()).isTrue();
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
        RelayHealth health = new RelayHealth();
        health.started(null);
        var since = Optional.of(Instant.parse("2030-01-02T03:04:05.678Z"));
        health.receivers(
                () -> List.of(new IncomingStatus("orders", state, since, "details", needsRestart, false, Map.of(), 0)),
                readiness);

        assertThat(health.live().up()).isEqualTo(live);
        assertThat(health.channels().up()).isEqualTo(ready);
        assertThat(health.channels().data())
                .containsEntry("incoming orders", state.text() + " since 2030-01-02T03:04:05Z: details");
    }
}
