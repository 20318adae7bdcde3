package org.eeoutbox.internal.relay;

import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a node stores about its calls in the error column of an event that it has reserved. No other column has these facts, so the
 * sentences are a data format that is shared with other releases. Do not reword them.
 *
 * @param method the method of the last call that the report names, which is the longest; null if it names none
 * @param elapsed how long that call has been running, or zero
 * @param expected whether the report says that {@code slow-after} allows so long a call
 * @param busiest the consumer that has taken the most time lately; null if the report names none
 * @param stopped the node's own cause and remedy, if calls that do not return have stopped a consumer
 */
@NullMarked
public record CallReport(
        @Nullable String method,
        Duration elapsed,
        boolean expected,
        @Nullable String busiest,
        @Nullable String stopped) {

    /** A report without facts. */
    public static final CallReport NONE = new CallReport(null, Duration.ZERO, false, null, null);

    /** Follows the consumer's name in the report of a stopped consumer. */
    public static final String STOPPED_BY = " is stopped by ";

    private static final Duration HANGS_AFTER = Duration.ofSeconds(30);
    private static final String EXPECTED = " That is within slow-after.";
    private static final Pattern RUNNING = Pattern.compile("(?<!\\S)(\\S+) has been running for (\\d{1,12}) s\\.");
    private static final Pattern BUSIEST = Pattern.compile("The consumer '(.+)' takes the most time\\.");

    /**
     * Writes the sentence about a running call.
     *
     * @param call the call
     * @param slowAfter its channel's setting
     * @return the text to store
     */
    public static String ofCall(SlowCall call, Duration slowAfter) {
        Duration elapsed = call.elapsed();
        boolean longButExpected = elapsed.compareTo(HANGS_AFTER) >= 0 && elapsed.compareTo(slowAfter) < 0;
        return call.method() + " has been running for " + elapsed.toSeconds() + " s."
                + (longButExpected ? EXPECTED : "");
    }

    /**
     * Writes the sentence about the busiest consumer.
     *
     * @param consumer its name
     * @return the text to store
     */
    public static String ofBusiest(String consumer) {
        return "The consumer '" + consumer + "' takes the most time.";
    }

    /**
     * Reads a report of any release.
     *
     * @param text the stored text
     * @return the facts that it has
     */
    public static CallReport parse(String text) {
        MatchResult call = RUNNING.matcher(text)
                .results()
                .reduce((earlier, later) -> later)
                .orElse(null);
        Matcher busiest = BUSIEST.matcher(text);
        return new CallReport(
                call == null ? null : call.group(1),
                Duration.ofSeconds(call == null ? 0 : Long.parseLong(call.group(2))),
                call != null && text.startsWith(EXPECTED, call.end()),
                busiest.find() ? busiest.group(1) : null,
                text.contains(STOPPED_BY) ? text : null);
    }

    /**
     * Judges the call.
     *
     * @return whether it has outlasted both half a minute and {@code slow-after}
     */
    public boolean hangs() {
        return !expected && elapsed.compareTo(HANGS_AFTER) >= 0;
    }
}
