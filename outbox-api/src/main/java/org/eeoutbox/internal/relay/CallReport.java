package org.eeoutbox.internal.relay;

import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.internal.log.LogText;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the status knows about a channel's calls. It comes from the nodes' reports where all nodes write one. Tenants' stores, and
 * nodes that may not write a report, have only the sentences in the error column of a reserved event, so those are a data format that is
 * shared with other releases. Do not reword them.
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

    /** A call of this length has not merely begun just before the end of its claim, so nodes report it. */
    public static final Duration LONG_CALL = Duration.ofSeconds(3);

    /** What to do about a stopped consumer. */
    public static final String RESTART = "Restart the node, and set a timeout in the client that these calls wait for.";

    private static final String STOPPED_BY = " is stopped by ";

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
        return call.method() + " has been running for " + elapsed.toSeconds() + " s."
                + (isLongButExpected(elapsed, slowAfter) ? EXPECTED : "");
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

    /**
     * Judges a running call.
     *
     * @param elapsed how long it has been running
     * @param slowAfter its channel's setting
     * @return whether only that setting keeps it from counting as hanging
     */
    public static boolean isLongButExpected(Duration elapsed, Duration slowAfter) {
        return elapsed.compareTo(HANGS_AFTER) >= 0 && elapsed.compareTo(slowAfter) < 0;
    }

    /**
     * Writes the sentence about a stopped consumer.
     *
     * @param consumer its name
     * @param calls how many of its calls do not return
     * @return the text to store or to show, with a blank at its end
     */
    public static String ofStopped(String consumer, int calls) {
        return "The consumer '" + consumer + "'" + STOPPED_BY + countStopping(calls) + ". ";
    }

    /**
     * Counts the calls that stop a consumer.
     *
     * @param calls their number
     * @return such as "2 calls that do not return"
     */
    public static String countStopping(int calls) {
        return LogText.count(calls, "call") + (calls == 1 ? " that does not return" : " that do not return");
    }
}
