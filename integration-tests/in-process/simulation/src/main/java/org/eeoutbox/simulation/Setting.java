package org.eeoutbox.simulation;

import java.util.List;
import java.util.Map;

/** One choice that a deployment makes, and its values. An empty value leaves the key at its default. */
enum Setting {
    SOURCE("broker", "local"),
    ON_FAILURE("retry", "park", "skip", "dead-letter", "stop"),
    ORDER("warn", "ignore", "reject", "reject-late"),
    UNKNOWN_TYPES("auto", "keep", "skip", "fail"),
    TIMEOUT("", "150ms"),
    TOPOLOGY("same", "shared", "adds", "renames"),
    CONSUMERS("billing", "mailer", "billing,mailer"),
    TAKES_REFUNDS("no", "yes"),
    /** Whether the application fires the type that it may have no consumer for. */
    FIRES_REFUNDS("no", "yes"),
    TENANTS("no", "yes"),
    ATTEMPTS("1", "2", "3"),
    CHANNEL_ATTEMPTS("", "1", "3"),
    BILLING_ATTEMPTS("", "1", "4"),
    WORKERS("1", "2"),
    CLAIM_SIZE("3", "1000"),
    /** {@link Settings#concurrency} turns these into the key's values. */
    CONCURRENCY("", "1", "2", "4"),
    SLOW_AFTER("", "50ms"),
    SPARE_THREADS("", "0", "1"),
    BATCH_SIZE("", "3", "50");

    private final String choices;

    Setting(String... choices) {
        this.choices = String.join("|", choices);
    }

    List<String> choices() {
        return List.of(choices.split("\\|", -1));
    }

    /** Whether this setting has one of these values. */
    boolean is(Map<Setting, String> chosen, String... values) {
        return List.of(values).contains(chosen.getOrDefault(this, "?"));
    }

    /** Whether an event that can never succeed would block the channel, with no operation to remove it. */
    static boolean blocks(Map<Setting, String> chosen) {
        return SOURCE.is(chosen, "broker") && ON_FAILURE.is(chosen, "retry", "stop");
    }

    /** Leaves out the deployments that make no sense, and those that nothing could drain. */
    static boolean isPossible(Map<Setting, String> chosen) {
        boolean local = SOURCE.is(chosen, "local");
        boolean fires = FIRES_REFUNDS.is(chosen, "yes");
        boolean takes = TAKES_REFUNDS.is(chosen, "yes");
        if ((fires && !local) || (CONSUMERS.is(chosen, "mailer") && !BILLING_ATTEMPTS.is(chosen, ""))) {
            return false;
        }
        if (blocks(chosen) && ORDER.is(chosen, "reject", "reject-late") && !TOPOLOGY.is(chosen, "same")) {
            return false;
        }
        if (TOPOLOGY.is(chosen, "shared")) {
            return local && !takes && !UNKNOWN_TYPES.is(chosen, "skip") && (!fires || UNKNOWN_TYPES.is(chosen, "keep"));
        }
        if (TOPOLOGY.is(chosen, "adds")) {
            return !takes;
        }
        return !(TOPOLOGY.is(chosen, "renames") && CONSUMERS.is(chosen, "mailer"))
                && (takes || !blocks(chosen) || !UNKNOWN_TYPES.is(chosen, "fail"));
    }
}
