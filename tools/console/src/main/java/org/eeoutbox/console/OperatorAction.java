package org.eeoutbox.console;

import java.util.List;
import java.util.Set;

/** What operators can do. Each action needs a reason and is audited. */
enum OperatorAction implements ConsoleRoute {
    REVEAL("Show payload", "id consumer", "Shows the payload and headers. The audit log records that you saw them."),
    REPAIR(
            "Repair",
            "id consumer payload encoding contentType headers metadata fingerprint",
            "Replaces the event's content. You see the stored content first, which the audit log records."),
    REPUBLISH("Retry", "id consumer", "Retries the event with fresh attempts."),
    DISCARD(
            "Discard",
            "id consumer",
            "Deletes the event. If it is parked, only that consumer loses it, and otherwise all do. Consumers that have processed it keep their effect."
                    + " The events that it blocks continue."),
    RELEASE("Retry now", AGGREGATE + " consumer", "Retries the event that blocks this aggregate, without waiting."),
    SKIP(
            "Skip",
            AGGREGATE + " id consumer",
            "Continues the aggregate without this event, which is kept in quarantine. If you retry it later, it arrives out of order."),
    PAUSE("Pause", "channel", "Stops publishing on all nodes. New events are still stored."),
    RESUME("Resume", "channel", "Restarts publishing on all nodes."),
    PAUSE_CONSUMER(
            "Pause consumer",
            "channel consumer",
            "Stops the calls of this consumer on all nodes. Its events are kept, and use no attempts."),
    RESUME_CONSUMER("Resume consumer", "channel consumer", "Restarts the calls of this consumer on all nodes."),
    REPUBLISH_ALL(
            "Retry all",
            FILTERS + " includeParked all",
            "Retries the matching quarantined events. Remove the cause first."),
    DISCARD_ALL(
            "Discard all",
            FILTERS + " includeParked all",
            "Deletes the matching quarantined events. One that is not parked is deleted for all consumers of its channel. Those that have processed it keep their effect."),
    DISCARD_UNPUBLISHED(
            "Discard unpublished",
            FILTERS + " includeParked",
            "Deletes the matching events, whether they are pending, waiting, scheduled or quarantined. Pause the channel first."
                    + " Times mean when an event was fired or parked, and a consumer matches only its parked events."),
    RETRY_ALL(
            "Retry all now",
            FILTERS + " includeParked",
            "Retries the matching events that have failed, without waiting for their back-off. Remove the cause first, since another failure uses an attempt."),
    RETRY_FAILED(
            "Retry failed events",
            FILTERS,
            "Retries the matching events that are retrying or quarantined, including parked ones, with fresh attempts. Remove the cause first."),
    REPUBLISH_SELECTED(
            "Retry selected", "ids until", "Retries the selected quarantined events. Remove the cause first."),
    DISCARD_SELECTED(
            "Discard selected",
            "ids until",
            "Deletes the selected quarantined events. One that is not parked is deleted for all consumers of its channel. Those that have processed it keep their effect."),
    REPLAY(
            "Replay",
            FILTERS,
            "Publishes the matching events again, with the same IDs. @Idempotent consumers ignore those that they have processed, and other consumers repeat their effects. Parked events are left out unless you filter by their consumer."),
    REPROCESS(
            "Reprocess",
            "id consumer",
            "Makes one consumer process this event once more. No other consumer and no broker gets it."),
    ERASE(
            "Erase aggregate",
            AGGREGATE + " includeUnpublished",
            "Deletes this aggregate's data from the outbox's tables, including what is parked for consumers. Brokers and backups keep their copies."),
    ERASE_EVENT(
            "Erase event",
            "id",
            "Deletes this published event from the history, with its parked copies. Brokers and backups keep their copies."),
    RESTART_SEQUENCES(
            "Restart sequences",
            "",
            "After a database restore or a fail-over that lost commits, lets consumers accept new events in order. Applies to all channels.");

    final String title;
    final String description;
    private final String parameters;

    OperatorAction(String title, String parameters, String description) {
        this.title = title;
        this.parameters = parameters;
        this.description = description;
    }

    @Override
    public List<String> parameters() {
        return ConsoleRoute.names(parameters + (this == REVEAL ? " reason" : " reason dryRun") + " store");
    }

    /** Whether a consumer among the parameters chooses the row of an event, or the queue of an aggregate. */
    boolean actsOnRow() {
        return Set.of(REVEAL, REPAIR, REPUBLISH, DISCARD, RELEASE, SKIP).contains(this);
    }

    boolean isBulk() {
        return changesQuarantined() || this == REPLAY || this == RETRY_FAILED || this == DISCARD_UNPUBLISHED;
    }

    private boolean changesQuarantined() {
        return Set.of(REPUBLISH_ALL, DISCARD_ALL, REPUBLISH_SELECTED, DISCARD_SELECTED)
                .contains(this);
    }

    /** Whether the page shows a dry run's counts before it offers the action itself. */
    boolean countsFirst() {
        return isBulk() || this == ERASE || this == ERASE_EVENT || this == REPROCESS || this == PAUSE_CONSUMER;
    }

    /** Whether a reload does what is left of the action. These match only what was quarantined or fired before their preview. */
    boolean isResumable() {
        return changesQuarantined() || this == DISCARD_UNPUBLISHED;
    }

    boolean isIrreversible() {
        return Set.of(
                        DISCARD,
                        DISCARD_ALL,
                        DISCARD_UNPUBLISHED,
                        DISCARD_SELECTED,
                        ERASE,
                        ERASE_EVENT,
                        RESTART_SEQUENCES,
                        REPROCESS)
                .contains(this);
    }
}
