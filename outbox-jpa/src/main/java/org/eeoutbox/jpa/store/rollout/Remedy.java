package org.eeoutbox.jpa.store.rollout;

import java.util.stream.Stream;

/**
 * How a consumer can get the events that it has missed. The names are stored in outbox_rollout, whose older
 * rows have other names; see {@link #named}.
 */
enum Remedy {
    CATCH_UP(
            true,
            "Once those nodes have stopped, preview their delivery to it with this command, and then replace --dry-run with --yes:"),
    CATCH_UP_IN_EACH_STORE(
            true,
            "Once those nodes have stopped, preview their delivery to it with this command on each store, and then replace --dry-run with --yes:"),
    RELAX_ORDER_FIRST(
            true,
            "It rejects late events, so first deploy it with 'order=warn'. Preview their delivery to it with this command on each store, and then replace --dry-run with --yes:"),
    REPROCESS(
            false,
            "It has run without @Idempotent or with a @Fallback, so the inbox does not show which. Find the events that have had no effect, and run 'outboxctl reprocess' for each."),
    /**
     * The consumer ran under its class's name before it became {@code @Idempotent}, so the inbox lacks its earlier
     * events.
     */
    GAINED_INBOX(false, REPROCESS.advice),
    BROKER(
            false,
            "They came from a broker, so outboxctl cannot deliver them. Reading them from the broker again reaches all of the channel's consumers."),
    NO_HISTORY(false, "The application keeps no history, so they cannot be delivered again."),
    /** A remedy that a newer release has stored, and this release does not know. */
    UNKNOWN(false, "The log of a node that has the consumer says what to do.");

    final boolean hasCommand;
    final String advice;

    Remedy(boolean hasCommand, String advice) {
        this.hasCommand = hasCommand;
        this.advice = advice;
    }

    /** Parses the stored name of a remedy, including the names that release 8 used. */
    static Remedy named(String name) {
        return switch (name) {
            case "REPLAY" -> CATCH_UP;
            case "REPLAY_IN_EACH_STORE", "OTHERS_REPEAT" -> CATCH_UP_IN_EACH_STORE;
            case "RELAX_ORDER" -> RELAX_ORDER_FIRST;
            default ->
                Stream.of(values())
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElse(UNKNOWN);
        };
    }
}
