package org.eeoutbox.bench.suite.isolation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.eeoutbox.bench.suite.isolation.OrderLog.Lag;
import org.eeoutbox.bench.suite.isolation.ScheduledClients.Latencies;
import org.jspecify.annotations.NullMarked;

/** One row of {@code bin/bench isolation}, and the limits that it misses. */
@NullMarked
record IsolationResult(IsolationRow row, Phase control, Phase incident, OrderLog log, int quarantined) {

    static final long LAG_LIMIT_MILLIS = 2_000;

    static final String HEADER = """
            | the sick consumer | the healthy one got | its greatest lag from 15 s on, s (control) | earlier events held \
            | p99, ms (control) | ratio | slowest request, s | connections (control) | after the recovery | missed |
            |---|---|---|---|---|---|---|---|---|---|""";

    /** The time after the onset from which the lag has a limit. */
    private static final long GRACE_MILLIS = 15_000;

    private static final double LATENCY_LIMIT = 3;

    /**
     * A period of load, from and to epoch milliseconds.
     *
     * @param failed how many requests have failed, with those that fire events
     * @param connections the most that were in use at once
     */
    record Phase(long start, long end, Latencies requests, int failed, int connections) {}

    List<String> misses() {
        List<String> misses = new ArrayList<>();
        List<Lag> limited = limitedLags();
        if (row.limitsLag() && (limited.isEmpty() || limited.stream().anyMatch(IsolationResult::isLate))) {
            misses.add("lag");
        }
        if (row.limitsLatency() && ratio() > LATENCY_LIMIT) {
            misses.add("p99");
        }
        int failed = control.failed() + incident.failed();
        if (failed > 0) {
            misses.add(failed + " failed requests");
        }
        if (!isComplete()) {
            misses.add("effects");
        }
        return misses;
    }

    /** @param many how many channels hang at once on this server */
    String markdown(int many) {
        List<Lag> all = log.lags(incident.start(), incident.end(), incident.end());
        List<Lag> held = log.lags(incident.start(), incident.start() + GRACE_MILLIS, incident.end()).stream()
                .filter(IsolationResult::isLate)
                .toList();
        return String.format(
                Locale.ROOT,
                "| %s | %d of %d | %s (%s) | %s | %,.1f (%,.1f) | %,.1f | %.2f | %d (%d) | %s | %s |",
                row.title(many),
                all.stream().filter(Lag::delivered).count(),
                all.size(),
                greatest(limitedLags()),
                greatest(log.lags(control.start(), control.end(), Long.MAX_VALUE)),
                held.isEmpty() ? "0" : held.size() + ", the longest " + greatest(held) + " s",
                incident.requests().p99(),
                control.requests().p99(),
                ratio(),
                incident.requests().max() / 1e3,
                incident.connections(),
                control.connections(),
                recovery(),
                String.join(", ", misses()));
    }

    private List<Lag> limitedLags() {
        return log.lags(incident.start() + GRACE_MILLIS, incident.end(), incident.end());
    }

    private static boolean isLate(Lag lag) {
        return lag.millis() >= LAG_LIMIT_MILLIS;
    }

    private double ratio() {
        return incident.requests().p99() / control.requests().p99();
    }

    private boolean isComplete() {
        return log.missing() == 0 && log.wrong() == 0 && quarantined == 0;
    }

    private String recovery() {
        if (isComplete()) {
            return String.format(Locale.ROOT, "complete in %.0f s", (log.lastCommit() - incident.end()) / 1e3);
        }
        return "%d quarantined, %d effects missing, %d repeated or out of order"
                .formatted(quarantined, log.missing(), log.wrong());
    }

    private static String greatest(List<Lag> lags) {
        return lags.stream()
                .max(Comparator.comparingLong(Lag::millis))
                .map(lag -> String.format(Locale.ROOT, "%s%.2f", lag.delivered() ? "" : "over ", lag.millis() / 1e3))
                .orElse("none was fired");
    }
}
