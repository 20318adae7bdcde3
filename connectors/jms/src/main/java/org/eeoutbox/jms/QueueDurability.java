package org.eeoutbox.jms;

import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import jakarta.jms.Destination;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Keeps events out of a queue that the broker forgets at a restart. JMS cannot ask whether a queue is durable, but Artemis's
 * client can. Other providers, and a broker that does not respond, get the benefit of the doubt. Not thread-safe.
 */
final class QueueDurability {

    /** A template can name any number of queues. */
    private static final int MAX_REMEMBERED = 10_000;

    private final Set<String> accepted = new HashSet<>();

    /** Asks the broker, unless it has accepted this name before. Call it after creating the producer, which may create the queue. */
    void require(Session session, Destination destination, String name) throws QueueNotDurableException {
        if (!(destination instanceof Queue) || accepted.contains(name)) {
            return;
        }
        Object unpooled = Objects.requireNonNullElse(tryCall(session, "getSessionInternal"), session);
        Object queue =
                tryCall(tryCall(unpooled, "getCoreSession"), "queueQuery", tryCall(destination, "getSimpleAddress"));
        if (queue == null) {
            return;
        }
        if (Boolean.TRUE.equals(tryCall(queue, "isExists")) && Boolean.FALSE.equals(tryCall(queue, "isDurable"))) {
            throw new QueueNotDurableException();
        }
        if (accepted.size() >= MAX_REMEMBERED) {
            accepted.clear();
        }
        accepted.add(name);
    }

    /** Call it after a failure, since a restarted broker may have other queues under the same names. */
    void forget() {
        accepted.clear();
    }
}
