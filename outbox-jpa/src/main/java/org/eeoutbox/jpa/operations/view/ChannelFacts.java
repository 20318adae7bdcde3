package org.eeoutbox.jpa.operations.view;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.eeoutbox.OutboxOrderException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.relay.CallReport;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.view.ChannelWaits.Events;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.jpa.store.presence.WrongDestination;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/**
 * What one channel's own rows show, and what nodes report about it.
 *
 * @param unclaimed the state if no relay claims the channel: unserved, paused or external
 * @param catchUp the unfinished catch-up that holds this parking channel
 * @param oldest the event that has been ready for longest, which is {@code lag}
 * @param typeIsServed whether a running consumer takes the oldest event that waits as unknown, though not in its version on every node
 * @param toReplay the nodes with a wrong destination that run, or whose events the history still has
 */
record ChannelFacts(
        String name,
        Instant now,
        @Nullable State unclaimed,
        @Nullable Pause pause,
        CatchUpHold.@Nullable Holder catchUp,
        Counts counts,
        @Nullable EventInfo oldest,
        Duration lag,
        ChannelWaits waits,
        @Nullable Events quarantine,
        ReportedFacts reported,
        boolean typeIsServed,
        List<WrongDestination> toReplay) {

    static final String FIRST_CALL_FAILED = "first-call-failed";

    /** Healthy traffic has a few events in flight at any time, and those are no backlog. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(10);

    /** The default of {@code slow-after}. */
    private static final Duration SLOW = Duration.ofSeconds(5);

    record Counts(Count pending, Count waiting, Count quarantined, Count blocked) {}

    /** A pause of the channel, or of a consumer. The actor and the reason are null if their audit entry has expired. */
    record Pause(
            @Nullable String consumer,
            Instant since,
            @Nullable String actor,
            @Nullable String reason) {}

    boolean isLate() {
        return lag.compareTo(OverviewQuery.MAX_LAG) > 0;
    }

    boolean holdsEventsBack() {
        return counts.quarantined().value() + counts.blocked().value() > 0
                || (waitsForCatchUp() && waits.commonestFailure() != null);
    }

    boolean waitsForCatchUp() {
        Events events = waiting(Failed.RETRY_AFTER);
        return events != null && events.failure().error().endsWith(ReprocessRequest.BEHIND_CATCH_UP);
    }

    @Nullable
    Events waiting(String errorKind) {
        return waits.byKind().get(errorKind);
    }

    /** The events that a node has left because it reads only an older version, if they have waited long or if they have not. */
    @Nullable
    Events awaitingVersion(boolean late) {
        Events events = typeIsServed ? waiting(Failed.UNKNOWN_TYPE) : null;
        return events != null && events.example().occurredAt().isBefore(now.minus(OverviewQuery.MAX_LAG)) == late
                ? events
                : null;
    }

    /** Whether the events that have just begun to wait for a newer node explain all blocked aggregates. */
    boolean onlyAwaitsVersion() {
        Events events = awaitingVersion(/* late= */ false);
        return events != null && events.count() >= counts.blocked().value();
    }

    /** A consumer's calls concern its channel's row only while that has reserved events. */
    CallReport calls() {
        CallReport stored = waits.calls();
        if (stored == null) {
            return Copies.isCopy(name) ? reported.calls() : CallReport.NONE;
        }
        return reported.complete() && !reported.running().isEmpty() ? reported.calls() : stored;
    }

    boolean callsHang() {
        return calls().hangs() || hasLateEventInLongCall();
    }

    /** The events that keep failing, if the one with the most attempts has exceeded the consumer's timeout. */
    @Nullable
    Events timingOut() {
        Events failing = waits.failing();
        return failing != null && failing.failure().kind().equals("CallTimeoutException") ? failing : null;
    }

    /** Each timeout starts a new call, so a hang can show only in the age of an event that no backlog has delayed. */
    private boolean hasLateEventInLongCall() {
        return !calls().expected()
                && calls().elapsed().compareTo(CallReport.LONG_CALL) >= 0
                && lag.compareTo(NOTICEABLE) < 0
                && age().compareTo(OverviewQuery.MAX_LAG) > 0;
    }

    /**
     * Returns the old events that wait after an {@link OutboxStoreException}, or null. Such a failure uses no attempt,
     * so these events never reach the quarantine.
     */
    @Nullable
    Events failedByTables() {
        Events events = waiting(OutboxStoreException.class.getSimpleName());
        return events != null && events.example().occurredAt().isBefore(now.minus(OverviewQuery.MAX_LAG))
                ? events
                : null;
    }

    /** The age of the oldest event that is ready or in a call. An unordered one in a call may have been delayed on purpose. */
    Duration age() {
        Events running = waiting(Failed.RUNNING);
        if (running == null || running.example().sequence().isEmpty()) {
            return unclaimed == State.EXTERNAL ? Duration.ZERO : lag;
        }
        Duration age = Duration.between(running.example().occurredAt(), now);
        return age.compareTo(lag) > 0 ? age : lag;
    }

    boolean isBehind() {
        return age().compareTo(NOTICEABLE) >= 0;
    }

    /** Whether events are late and no failure explains that. */
    boolean hasBacklog() {
        if (oldest == null || lag.compareTo(NOTICEABLE) < 0) {
            return false;
        }
        String kind = oldest.failure().map(EventInfo.Failure::kind).orElse("");
        boolean requested = kind.equals(Failed.RETRY_AFTER) && waiting(kind) != null;
        // The retries of a consumer that fails slowly are held back, and so become late.
        boolean heldBack = Copies.isCopy(name) && oldest.hasFailed() && waits.commonestFailure() != null;
        return !requested && !heldBack && waiting(FIRST_CALL_FAILED) == null;
    }

    /** Whether a backlog of less than a minute is the only trouble. Beside a slow call, it is too early to rule out a hang. */
    boolean hasOnlyBacklog() {
        return hasBacklog() && !holdsEventsBack() && calls().elapsed().compareTo(SLOW) < 0;
    }

    /** The events that wait on request. Until they are late, a quarantined event matters more. */
    @Nullable
    Events requestedWaits() {
        if (waitsForCatchUp() && (quarantine != null || waits.commonestFailure() != null)) {
            return null;
        }
        return isLate() || quarantine == null ? waiting(Failed.RETRY_AFTER) : null;
    }

    /** The parked events that wait for a missing predecessor. Gaps in several aggregates open the circuit breaker. */
    @Nullable
    Events afterGap() {
        Events events = waiting(RequestedWaits.CIRCUIT_OPEN);
        if (events == null) {
            events = waiting(OutboxOrderException.class.getSimpleName());
        }
        if (events == null && !isLate() && waits.failing() == null) {
            events = quarantine;
        }
        if (events == null || !Copies.isCopy(name)) {
            return null;
        }
        return ReleasedSentences.missingSequence(events.failure().error()).isPresent() ? events : null;
    }
}
