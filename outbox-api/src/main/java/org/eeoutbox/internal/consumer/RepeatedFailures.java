package org.eeoutbox.internal.consumer;

/** When operators hear of an event that is still being retried. Its quarantine may be a day away. */
public final class RepeatedFailures {

    /** An event that has used this many attempts "keeps failing". With the default delays, they take at most 15 seconds. */
    public static final int ATTEMPTS = 5;

    private static final int ALWAYS_LOGGED = 10;

    private RepeatedFailures() {}

    /**
     * Thins out the log of an event's retries.
     *
     * @param attempt the number of the attempt that has failed
     * @return true for the first ten, and then for the 16th, the 32nd and so on
     */
    public static boolean isLogged(int attempt) {
        return attempt <= ALWAYS_LOGGED || Integer.bitCount(attempt) == 1;
    }
}
