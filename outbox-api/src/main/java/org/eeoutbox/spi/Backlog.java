package org.eeoutbox.spi;

import jakarta.json.bind.annotation.JsonbCreator;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How much stands in the outbox tables, for whoever watches it. Safe for use by several threads. */
public interface Backlog {

    /**
     * Looks at the tables: no lock, a number of rows that does not grow with the tables, and a cost that is
     * linear in the number of channels. On a connection of its own, outside any JTA transaction.
     *
     * @param channels the channels to look at
     * @return what stands where, one entry for each of the channels
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    Map<String, Standing> read(Set<String> channels);

    /**
     * Finds when the next scheduled event or retry is due, so that a store that is otherwise idle is polled in time.
     *
     * @param channels the channels to look at; paused ones may be left out
     * @return at most the time until then, by the database's clock, and not negative; empty if no event waits for a time. By
     *     default zero while any event waits
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    default Optional<Duration> untilDue(Set<String> channels) {
        return read(channels).values().stream().anyMatch(each -> each.pending() + each.waiting() > 0)
                ? Optional.of(Duration.ZERO)
                : Optional.empty();
    }

    /**
     * Counts the events that have used five attempts or more, and are still being retried, and those that no running node
     * takes. It examines a limited number of rows.
     *
     * @param channels the channels to look at
     * @return the count of each channel that has such events; by default none
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    default Map<String, Long> failing(Set<String> channels) {
        return Map.of();
    }

    /**
     * Lists the channels that are registered in the tables, by this deployment or any other.
     *
     * @return their names; by default none
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    default Set<String> channels() {
        return Set.of();
    }

    /**
     * What stands in the tables of one channel, of all nodes together.
     *
     * @param pending events that may leave now, including waiting ones that are due; where they are many, an estimate
     * @param oldestAge since when the first of those waits: the database's time now minus the event's {@code occurredAt},
     *     or minus the due time of one that had to wait; empty if there is none
     * @param waiting events that may not leave yet; counted up to a limit
     * @param blocked aggregates whose next event cannot follow; counted up to a limit
     * @param quarantined events that were given up; counted up to a limit
     * @param paused whether an operator has paused the channel
     * @param retryAfterAge the age, since its {@code occurredAt}, of the oldest event that waits because its consumer has
     *     asked for that, or its circuit breaker is open; empty if there is none among a limited number of the events that are due next
     */
    record Standing(
            long pending,
            Optional<Duration> oldestAge,
            long waiting,
            long blocked,
            long quarantined,
            boolean paused,
            Optional<Duration> retryAfterAge) {

        /**
         * The constructor that JSON-B uses.
         *
         * @param pending events that may be published now
         * @param oldestAge since when the first of those waits
         * @param waiting events that may not be published yet
         * @param blocked aggregates whose next event cannot follow
         * @param quarantined events in quarantine
         * @param paused whether an operator has paused the channel
         * @param retryAfterAge the age of the oldest event that waits at its consumer's request
         */
        @JsonbCreator
        public Standing {}

        /**
         * Describes a channel on which no consumer has asked for a wait.
         *
         * @param pending events that may leave now
         * @param oldestAge since when the first of those waits
         * @param waiting events that may not leave yet
         * @param blocked aggregates whose next event cannot follow
         * @param quarantined events that were given up
         * @param paused whether an operator has paused the channel
         */
        public Standing(
                long pending,
                Optional<Duration> oldestAge,
                long waiting,
                long blocked,
                long quarantined,
                boolean paused) {
            this(pending, oldestAge, waiting, blocked, quarantined, paused, Optional.empty());
        }
    }
}
