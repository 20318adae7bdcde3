package org.eeoutbox.internal.consumer;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consumer that uses the inbox, but that the outbox does not call. The outbox neither retries nor stores its failed events.
 *
 * @param name as in {@code @Idempotent} or {@code Inbox.process}
 * @param caller who calls it, and so decides what follows a failure
 * @param failures its recent failures on this node; null if there are none
 */
public record InboxOnlyConsumer(
        String name, Caller caller, @Nullable Failures failures) {

    /** Implemented by the outbox's own {@link InboxCounts}. */
    public interface Source {
        /**
         * Lists the application's consumers that only have the inbox.
         *
         * @return by name. One that only calls {@code Inbox.process} is listed from its first call
         */
        List<InboxOnlyConsumer> inboxOnlyConsumers();
    }

    /** Who calls a consumer. */
    public enum Caller {
        /** The server, with a JMS message. */
        MESSAGE_DRIVEN_BEAN,
        /** Reactive Messaging, for an {@code @Incoming} method. */
        REACTIVE_MESSAGING,
        /** The application's own code. */
        APPLICATION
    }

    /**
     * Calls that threw, were rejected by the order check, or whose transaction did not commit.
     *
     * @param count of calls, so a redelivered event counts each time
     * @param first the time of the first counted failure, by the node's clock
     * @param last the time of the latest one
     */
    public record Failures(long count, Instant first, Instant last) {}
}
