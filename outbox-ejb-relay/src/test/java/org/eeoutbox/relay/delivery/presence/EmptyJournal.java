package org.eeoutbox.relay.delivery.presence;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.CallJournal;

/** A journal in which no node has crashed. */
class EmptyJournal implements CallJournal {

    private final Map<UUID, Instant> nodes = new HashMap<>();

    @Override
    public void renew(UUID node, Set<String> channels) {
        nodes.put(node, Instant.EPOCH);
    }

    @Override
    public Map<UUID, Instant> nodes(Set<String> channels) {
        return Map.copyOf(nodes);
    }

    @Override
    public void remove(UUID node) {
        nodes.remove(node);
    }

    @Override
    public int crashes(UUID call, UUID node) {
        throw new AssertionError("Calls are recorded only after a crash.");
    }

    @Override
    public void begin(UUID call, UUID node, int crashes) {
        throw new AssertionError("Calls are recorded only after a crash.");
    }

    @Override
    public void end(UUID call) {
        throw new AssertionError("Calls are recorded only after a crash.");
    }
}
