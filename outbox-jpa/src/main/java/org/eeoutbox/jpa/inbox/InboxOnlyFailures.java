package org.eeoutbox.jpa.inbox;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Caller;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Failures;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the failures of consumers that only have the inbox, since no table does. A later success does not end them: it may be
 * another event's. They are forgotten after a day without a failure. Thread-safe.
 */
@NullMarked
final class InboxOnlyFailures {

    private static final Duration REMEMBERED = Duration.ofDays(1);

    private final Set<String> typed;
    private final Map<String, Caller> callers;
    private final InstantSource clock;
    private final Map<String, Failures> failures = new ConcurrentHashMap<>();

    /**
     * Starts without failures.
     *
     * @param typed the consumers that the outbox calls, whose failures are ignored
     * @param callers those of the other {@code @Idempotent} methods, by consumer
     */
    InboxOnlyFailures(Set<String> typed, Map<String, Caller> callers, InstantSource clock) {
        this.typed = Set.copyOf(typed);
        this.callers = Map.copyOf(callers);
        this.clock = clock;
    }

    void add(String consumer) {
        if (!typed.contains(consumer)) {
            failures.compute(consumer, (name, earlier) -> {
                Instant now = clock.instant();
                return earlier == null || isOld(earlier)
                        ? new Failures(1, now, now)
                        : new Failures(earlier.count() + 1, earlier.first(), now);
            });
        }
    }

    /** A container commits after the call has returned, so the inbox sees no exception if the flush or the commit fails. */
    void addUnlessCommitted(String consumer, TransactionSynchronizationRegistry registry) {
        if (typed.contains(consumer)) {
            return;
        }
        registry.registerInterposedSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {}

            @Override
            public void afterCompletion(int status) {
                if (status != Status.STATUS_COMMITTED) {
                    add(consumer);
                }
            }
        });
    }

    /** Describes those of the consumers that are not typed. */
    List<InboxOnlyConsumer> describe(Collection<String> consumers) {
        return consumers.stream()
                .filter(name -> !typed.contains(name))
                .map(name -> new InboxOnlyConsumer(name, callers.getOrDefault(name, Caller.APPLICATION), recent(name)))
                .toList();
    }

    private @Nullable Failures recent(String consumer) {
        Failures known = failures.get(consumer);
        return known == null || isOld(known) ? null : known;
    }

    private boolean isOld(Failures known) {
        return !known.last().plus(REMEMBERED).isAfter(clock.instant());
    }
}
