package org.eeoutbox.relay.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.internal.connector.ReceiverStatus.Condition;
import org.eeoutbox.internal.connector.ReceiverStatus.State;
import org.eeoutbox.internal.relay.StoreStatus;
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

    @ParameterizedTest
    @CsvSource({
        "WORKING, true, true, true",
        "FAILING, false, true, true",
        "FAILING, true, true, false",
        "DEAD, false, false, true",
        "DEAD, true, false, false"
    })
    void anIncomingChannelIsShownWithoutARelay(Condition condition, boolean readiness, boolean live, boolean ready) {
        RelayHealth health = new RelayHealth();
        health.started(null);
        health.receivers(() -> List.of(new State("orders", condition, "details")), readiness);

        assertThat(health.live().up()).isEqualTo(live);
        assertThat(health.channels().up()).isEqualTo(ready);
        assertThat(health.channels().data()).containsEntry("incoming orders", "details");
    }
}
