package org.eeoutbox.testing.junit;

import jakarta.enterprise.inject.Instance;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.relay.channel.ChannelExtension;

/** Gives the test kit's consumers a record with any attributes, which the kit's API does not allow. Parking is on. */
public final class BrokerInput {

    private final Consumers consumers;

    public BrokerInput(Instance<Object> beans) {
        consumers = new Consumers(
                beans.select(ChannelExtension.class).get().registry(beans),
                beans.select(Parking.class)::get,
                /* parks= */ true);
    }

    public void fromBroker(String channel, Envelope event) {
        consumers.fromBroker(channel, event);
    }

    /** Throws what a consumer has thrown, also if the event was parked. */
    public void report() {
        consumers.failures().report();
    }
}
