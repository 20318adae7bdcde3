package org.eeoutbox.internal.report;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether events reach a consumer on one node. The {@linkplain #code codes} are stored, and shown in JSON. */
public enum Reception {
    /** Its events come from the outbox's tables. */
    LOCAL,
    /** The broker answers, or has lately delivered a message. */
    RECEIVING,
    /** The broker has not answered yet, the topic does not exist yet, or the channel is paused. */
    WAITING,
    /** The connector fails or has stopped. */
    NOT_RECEIVING,
    /** The node's configuration turns the incoming channel off. */
    DISABLED,
    /** The connector does not report, or a later release has stored another code. */
    UNKNOWN;

    /**
     * Returns the code.
     *
     * @return such as {@code not-receiving}
     */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Reads a code.
     *
     * @param code of any release
     * @return {@link #UNKNOWN} unless this release has it
     */
    public static Reception of(@Nullable String code) {
        return Stream.of(values())
                .filter(each -> each.code().equals(code))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
