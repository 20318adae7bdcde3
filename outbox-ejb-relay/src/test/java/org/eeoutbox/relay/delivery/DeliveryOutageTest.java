package org.eeoutbox.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.schedule.CallSupervision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An outage holds back all events of a store, so no other failure may count as one. */
class DeliveryOutageTest {

    private CallVerdict verdict = CallVerdict.DONE;
    private final Delivery delivery = TestDeliveries.of(
            TestDeliveries.twoAttempts(EventOrigin.LOCAL, OnFailure.RETRY, Duration.ofSeconds(1)),
            supervision -> verdict);

    private void failWith(CallVerdict.Kind kind) {
        verdict = new CallVerdict.Failure(kind, "shop.Billing.on", new IllegalStateException());
        delivery.run(CallSupervision.NONE);
    }

    @ParameterizedTest
    @EnumSource
    void onlyAnOutageCounts(CallVerdict.Kind kind) {
        failWith(kind);

        assertThat(delivery.metOutage()).isEqualTo(kind == CallVerdict.Kind.OUTAGE);
    }

    @Test
    void onlyTheLatestRunCounts() {
        failWith(CallVerdict.Kind.OUTAGE);
        failWith(CallVerdict.Kind.FAILED);
        assertThat(delivery.metOutage()).isFalse();

        failWith(CallVerdict.Kind.OUTAGE);
        verdict = CallVerdict.DONE;
        delivery.run(CallSupervision.NONE);
        assertThat(delivery.metOutage()).isFalse();
    }
}
