package org.eeoutbox.relay.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.eeoutbox.internal.connector.ReceiverStatus.Condition;
import org.eeoutbox.internal.connector.ReceiverStatus.State;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayHealthTest {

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
