package org.eeoutbox.relay.delivery.call;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.delivery.presence.HeartbeatPoll;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.route.StoreHandle;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.jspecify.annotations.Nullable;

/**
 * Makes a channel's deliveries reread which consumers are paused, if an outage of the default store may have hidden a pause.
 * Thread-safe.
 *
 * <p>That can block for as long as a connection attempt does. So it is left out for events that are being delivered without the
 * default store: the events of another store's tenants, and a broker's messages for consumers that use no database.
 */
public final class PauseCheck {

    private final ConsumerChannel channel;
    private final Routes routes;
    private final boolean needsTables;

    /** The stores whose events were delivered on this channel, and have met no outage since. */
    private final Set<String> delivering = ConcurrentHashMap.newKeySet();

    private volatile @Nullable HeartbeatPoll reader;

    PauseCheck(ConsumerChannel channel, Routes routes) {
        this.channel = channel;
        this.routes = routes;
        this.needsTables =
                channel.settings().parks() || channel.consumers().stream().allMatch(each -> each.isIdempotent());
    }

    /** Sets the reader of the pauses. Without one, as in the test kit, nothing is checked. */
    public void use(HeartbeatPoll poll) {
        reader = poll;
    }

    /** Whether the pauses have to be read before this event's next call. Does not block. */
    public boolean isDue(Delivery event) {
        HeartbeatPoll poll = reader;
        if (poll == null || !poll.isInDoubt()) {
            return false;
        }
        StoreHandle store = storeOf(event);
        return store != null && (needsDefaultStore(event) || !delivering.contains(store.name()));
    }

    /**
     * Rereads the pauses if necessary, and returns whether a delivery may go on. If the delivery needs the default store and that
     * is still unavailable, it fails with an outage. Otherwise a paused consumer could be called just as the store comes back.
     */
    boolean admits(Delivery event) {
        HeartbeatPoll poll = reader;
        if (poll == null || !isDue(event) || poll.catchUp() || !needsDefaultStore(event)) {
            return true;
        }
        event.whole().withoutParking(outage(channel.name(), "no consumer was called"));
        return false;
    }

    /**
     * Rereads the pauses if necessary, and returns whether one consumer may be called. An idempotent consumer needs the store for
     * its inbox, even if the channel's other consumers do not.
     */
    boolean admits(Delivery event, Recipient consumer) {
        HeartbeatPoll poll = reader;
        if (poll == null
                || !poll.isInDoubt()
                || !consumer.consumer().isIdempotent()
                || !isInDefaultStore(event)
                || poll.catchUp()) {
            return true;
        }
        event.progressOf(consumer.name()).withoutParking(outage(consumer.name(), "the consumer was not called"));
        return false;
    }

    private static CallVerdict outage(String where, String consequence) {
        Exception cause = new OutboxStoreException("The database is unavailable, so " + consequence + ".");
        return new CallVerdict.Failure(CallVerdict.Kind.OUTAGE, where, cause);
    }

    /** Records whether a delivery has succeeded or found its store unavailable. */
    void ran(Delivery event) {
        StoreHandle store = storeOf(event);
        if (store == null) {
            return;
        }
        if (event.metOutage()) {
            delivering.remove(store.name());
        } else if (event.isDelivered() && !delivering.contains(store.name())) {
            delivering.add(store.name());
        }
    }

    /** The event's store; null if its tenant's store is not known yet. The event's first run looks that up, and calls no consumer. */
    private @Nullable StoreHandle storeOf(Delivery event) {
        LocalRow row = event.row();
        if (row != null) {
            return row.store();
        }
        return routes.hasSeveralStores() ? event.store() : routes.defaultStore();
    }

    private boolean needsDefaultStore(Delivery event) {
        return (needsTables || event.row() != null) && isInDefaultStore(event);
    }

    /** Whether an event is known to belong to the default store. With tenants, a message may belong to a store that is not known yet. */
    private boolean isInDefaultStore(Delivery event) {
        LocalRow row = event.row();
        if (row != null) {
            return row.store().is(routes.defaultStore());
        }
        StoreHandle store = routes.hasTenants() ? event.store() : routes.defaultStore();
        return store != null && store.is(routes.defaultStore());
    }
}
