package org.eeoutbox.relay.engine;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/**
 * What the relays of all stores share on one channel: its rate limit, and its destination's capacity. Sends that use up
 * capacity are started under this object's lock. Thread-safe.
 */
@NullMarked
final class SharedChannel {

    private final RateLimit rate;
    private final List<Mailbox> permanent = new CopyOnWriteArrayList<>();

    /** Only those that have a thread, so that idle stores cost the busy ones nothing. */
    private final List<Mailbox> onDemand = new CopyOnWriteArrayList<>();

    /** The rate is in events per second; 0 for no limit. */
    SharedChannel(int maxRate) {
        this.rate = new RateLimit(maxRate);
    }

    RateLimit rate() {
        return rate;
    }

    void addPermanent(Mailbox worker) {
        permanent.add(worker);
    }

    void enter(Mailbox worker) {
        onDemand.add(worker);
    }

    void leave(Mailbox worker) {
        onDemand.remove(worker);
    }

    /** Whether more than one store may be using the channel. */
    boolean isContended() {
        return !onDemand.isEmpty();
    }

    void capacityGrew() {
        permanent.forEach(Mailbox::ring);
        onDemand.forEach(Mailbox::ring);
    }
}
