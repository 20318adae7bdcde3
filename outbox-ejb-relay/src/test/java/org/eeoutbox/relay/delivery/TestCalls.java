package org.eeoutbox.relay.delivery;

import java.util.Map;
import java.util.Optional;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.relay.consumer.Call;

/** Calls of the consumer {@code billing} on the channel {@code orders}. */
public final class TestCalls {

    private TestCalls() {}

    public static Call of(String eventId) {
        return of("shop.Billing.on", eventId, new byte[0]);
    }

    public static Call of(String method, String eventId, byte[] payload) {
        Envelope event = new Envelope(EventMetadata.of(Map.of("id", eventId), Map.of()), payload);
        return new Call(
                "orders",
                "billing",
                method,
                event,
                new CallOutcome(Runnable.class.getMethods()[0]),
                tenant -> Optional.empty());
    }
}
