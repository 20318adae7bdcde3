package org.eeoutbox.jpa.operations.view;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.jpa.store.Waiting;
import org.jspecify.annotations.Nullable;

/**
 * Words a backlog. It advises a setting only if a node has measured that this setting is the limit.
 *
 * @param busiestHere as in {@link StatusAdvice}
 */
record BacklogAdvice(StatusRow row, @Nullable String busiestHere) {

    private static final String POOL =
            ". Calls wait for the database. Enlarge the connection pool, or find what holds its connections.";

    String inTables() {
        return LogText.of(row.own().age()) + " behind"
                + switch (row.reported().bottleneck()) {
                    case DATABASE -> POOL;
                    case THREADS -> ": all threads are busy" + busiest() + ". Raise " + concurrencyKey();
                    case MAX_RATE ->
                        ": its rate is limited. Raise outbox.channel." + row.channel()
                                + ".max-rate, unless that is intended.";
                    case UNKNOWN -> withoutBottleneck();
                };
    }

    String inBroker() {
        ReportedFacts facts = row.reported();
        return LogText.of(facts.longest(Intake::lag)) + " behind the broker"
                + (facts.records() > 0 ? ", with " + LogText.count(facts.records(), "record") + " waiting" : "")
                + switch (facts.bottleneck()) {
                    case DATABASE -> POOL;
                    case THREADS ->
                        takesMostTime(facts.busiest()) + ". Unless it catches up, raise " + concurrencyKey();
                    case MAX_RATE, UNKNOWN -> takesMostTime(facts.busiest()) + ".";
                };
    }

    /** The tables show calls only while one outlasts its claim, so their silence does not mean that nothing is delivered. */
    private String withoutBottleneck() {
        boolean runs = busiestHere != null
                || row.own().waits().calls() != null
                || !row.reported().running().isEmpty();
        if (!runs && !row.isDeliveredLocally() && !row.reported().destinations().isEmpty()) {
            return ". A relay runs. Unless it catches up, see 'Backlog' in the runbook.";
        }
        if (!runs) {
            return row.isDeliveredLocally()
                    ? ". Check that the application runs."
                    : ". Check that a relay runs and reaches the broker.";
        }
        boolean replayed = requireNonNull(row.own().oldest())
                .waiting()
                .filter(waiting -> waiting.reason().equals(Waiting.REPLAY))
                .isPresent();
        if (replayed) {
            return " during a catch-up or a replay. There is nothing to do while the number of waiting events falls.";
        }
        return busiest() + ". Unless it catches up, see 'Backlog' in the runbook.";
    }

    private String busiest() {
        return takesMostTime(Optional.ofNullable(busiestHere)
                .or(() -> Optional.ofNullable(row.own().calls().busiest()))
                .or(() -> row.parkedFor().isPresent()
                        ? Optional.empty()
                        : row.reported().busiest()));
    }

    private static String takesMostTime(Optional<String> consumer) {
        return consumer.map(name -> "; '" + name + "' takes the most time").orElse("");
    }

    private String concurrencyKey() {
        return "outbox.consumer." + row.channel() + ".concurrency.";
    }
}
