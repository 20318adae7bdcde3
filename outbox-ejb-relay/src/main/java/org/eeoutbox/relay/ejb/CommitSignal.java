package org.eeoutbox.relay.ejb;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import org.eeoutbox.internal.relay.CommittedEvents;
import org.eeoutbox.relay.cdc.CommittedShards;
import org.eeoutbox.relay.stores.StoreRunner;

/**
 * Wakes the relay when a transaction of this server has committed events, never after a rollback, and when the
 * database's log tells of any.
 */
@ApplicationScoped
class CommitSignal {

    private volatile StoreRunner stores;

    void connect(StoreRunner runner) {
        stores = runner;
    }

    void committed(@Observes CommittedEvents committed) {
        StoreRunner connected = stores;
        if (connected != null) {
            connected.committed(committed.store(), committed.captured());
        }
    }

    /** Includes what this server has committed itself; a look in vain costs little. */
    void logged(@Observes CommittedShards committed) {
        StoreRunner connected = stores;
        if (connected != null) {
            connected.logged(committed.shards());
        }
    }
}
