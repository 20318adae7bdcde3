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

    // Only the workers that have a thread, so that idle ones cost the busy ones nothing.
    private final List<Mailbox> ofFirstStore = new CopyOnWriteArrayList<>();
    private final List<Mailbox> ofSiblings = new CopyOnWriteArrayList<>();

    /** The rate is in events per second; 0 for no limit. */
    SharedChannel(int maxRate) {
        this.rate = new RateLimit(maxRate);
    }

    RateLimit rate() {
        return rate;
    }

    void enter(Mailbox worker, boolean ofSibling) {
        (ofSibling ? ofSiblings : ofFirstStore).add(worker);
    }

    void leave(Mailbox worker, boolean ofSibling) {
        (ofSibling ? ofSiblings : ofFirstStore).remove(worker);
    }

    /** Whether more than one store may be using the channel. */
    boolean isContended() {
        return !ofSiblings.isEmpty();
    }

    void capacityGrew() {
        ofFirstStore.forEach(Mailbox::ring);
        ofSiblings.forEach(Mailbox::ring);
    }
}
