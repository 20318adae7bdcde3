package org.eeoutbox.internal.report;

import org.jspecify.annotations.Nullable;

/** What has lately limited a consumer's throughput on one node. The names are stored. If nodes differ, the earliest constant counts. */
public enum Bottleneck {
    /** Its calls wait for a connection or for the inbox, before their method begins. */
    DATABASE,
    /** All of its threads are in calls. */
    THREADS,
    /** It gets about as many events as {@code max-rate} allows. */
    MAX_RATE,
    /** None of these, or the node does not report it. */
    UNKNOWN;

    /**
     * Reads a stored name.
     *
     * @param name of any release
     * @return {@link #UNKNOWN} unless this release has it
     */
    public static Bottleneck of(@Nullable String name) {
        for (Bottleneck each : values()) {
            if (each.name().equals(name)) {
                return each;
            }
        }
        return UNKNOWN;
    }
}
