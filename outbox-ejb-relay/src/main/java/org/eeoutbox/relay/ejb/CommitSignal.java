package org.eeoutbox.relay.ejb;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.relay.cdc.CommittedShards;
import org.eeoutbox.relay.engine.AdaptiveThrottle;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.stores.ListedStores;
import org.eeoutbox.spi.CapturedEvents;
import org.eeoutbox.spi.Tenants;

/**
 * Wakes the relay when a transaction of this server has committed events, never after a rollback, and when the
 * database's log tells of any.
 */
@ApplicationScoped
class CommitSignal {

    private volatile Relay relay;
    private volatile AdaptiveThrottle throttle;
    private volatile ListedStores listed;

    void connect(Relay newRelay) {
        relay = newRelay;
    }

    void connectListed(ListedStores stores) {
        listed = stores;
    }

    void reportTo(AdaptiveThrottle newThrottle) {
        throttle = newThrottle;
    }

    void committed(@Observes CommittedEvents committed) {
        CapturedEvents captured = committed.captured();
        if (!Tenants.DEFAULT_STORE.equals(committed.store())) {
            ListedStores others = listed;
            if (others != null) {
                others.committed(committed.store(), captured);
            }
            return;
        }
        AdaptiveThrottle adapting = throttle;
        if (adapting != null) {
            captured.commitTime().ifPresent(time -> adapting.committed(time.toNanos(), captured.count()));
        }
        Relay connected = relay;
        if (connected != null) {
            connected.wake(captured.shards());
        }
    }

    /** Includes what this server has committed itself; a look in vain costs little. */
    void logged(@Observes CommittedShards committed) {
        Relay connected = relay;
        if (connected != null) {
            connected.wakeByLog(committed.shards());
        }
    }
}
