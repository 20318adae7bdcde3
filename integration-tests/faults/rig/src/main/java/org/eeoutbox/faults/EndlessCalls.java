package org.eeoutbox.faults;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.faults.Downstream.Call;
import org.eeoutbox.faults.Verdict.Finding;
import org.jspecify.annotations.NullMarked;

/**
 * Makes billing's calls for a few accounts hang until the default timeout has interrupted one. They begin with the run, so that
 * their minute passes during its outage and its faults. Thread-safe.
 *
 * <p>Such a call writes its row, swallows the interrupt and acks. If the outbox lets it commit, {@link EffectChecker} reports a
 * phantom.
 */
@NullMarked
final class EndlessCalls {

    /** The downstream service's response that makes a call hang. */
    static final String HANG = "hang";

    /** Together with the hangs of {@link Misbehaviour}, their calls fit into a channel's eight spare threads. */
    static final int ACCOUNTS = 2;

    /**
     * The default timeout, less some time for the work before the hang. An earlier interrupt has another cause, such as a slow
     * batch or an event that another node has taken.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(55);

    private List<String> accounts = List.of();
    private boolean hanging;
    private int interrupted;
    private int timedOut;

    synchronized void begin(List<String> ofAccounts) {
        accounts = List.copyOf(ofAccounts);
        hanging = true;
    }

    /** The calls that still hang fail, and later ones succeed. */
    synchronized void end() {
        hanging = false;
    }

    synchronized boolean hangs(Call call) {
        return hanging && call.consumer().equals(Consumers.BILLING) && accounts.contains(call.account());
    }

    synchronized void interruptedAfter(Duration time) {
        interrupted++;
        if (time.compareTo(TIMEOUT) >= 0) {
            timedOut++;
            end();
        }
    }

    synchronized Verdict verdict() {
        if (accounts.isEmpty()) {
            return Verdict.NOTHING;
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        counts.put("interrupted", interrupted);
        counts.put("timed-out", timedOut);
        Finding stalled =
                new Finding(Verdict.Kind.STALLED, "no timeout has interrupted billing's hanging calls for " + accounts);
        return new Verdict(0, 0, 0, 0, timedOut == 0 ? List.of(stalled) : List.of(), counts);
    }
}
