package org.eeoutbox.jpa.store.rollout;

import java.util.stream.Stream;

/** How a consumer can get the events that it has missed. The names are stored in outbox_rollout. */
enum Remedy {
    REPLAY(true, "Once those nodes have stopped, this command delivers them from the history:"),
    REPLAY_IN_EACH_STORE(
            true, "Once those nodes have stopped, run this command on each store to deliver them from the history:"),
    RELAX_ORDER(
            true,
            "It rejects late events, so first deploy it with 'order=warn'. Then this command, on each store, delivers them from the history:"),
    REPROCESS(
            false,
            "It does not ignore duplicates, so a replay would repeat its effects. Find the events that have had no effect, and run 'outboxctl reprocess' for each."),
    OTHERS_REPEAT(
            false,
            "A replay would repeat the effects of another consumer, which is not @Idempotent or has a @Fallback. Replay that period only if this does no harm."),
    NO_HISTORY(false, "The application keeps no history, so they cannot be replayed."),
    /** A newer release has stored it. */
    UNKNOWN(false, "The log of a node that has the consumer says what to do.");

    final boolean replays;
    final String advice;

    Remedy(boolean replays, String advice) {
        this.replays = replays;
        this.advice = advice;
    }

    static Remedy named(String name) {
        return Stream.of(values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
