package org.eeoutbox.internal.consumer;

/**
 * Decides when an event that is still being retried is reported to operators, since its quarantine may be a day away.
 */
public final class RepeatedFailures {

    /**
     * The number of attempts from which an event is reported as "keeps failing". With the default delays, they take at
     * most 15 seconds.
     */
    public static final int ATTEMPTS = 5;

    private static final int ALWAYS_LOGGED = 10;

    private RepeatedFailures() {}

    /**
     * Decides whether a failed attempt is logged, so that long retries do not flood the log.
     *
     * @param attempt the number of the attempt that has failed
     * @return true for the first ten, and then for the 16th, the 32nd and so on
     */
    public static boolean isLogged(int attempt) {
        return attempt <= ALWAYS_LOGGED || Integer.bitCount(attempt) == 1;
    }
}
