package org.eeoutbox.jpa.store.rollout;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.MissedEvents.Gap;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.operations.ConsumerGap;

/**
 * Describes the events that consumers have missed. A consumer gets one command for all its types on a channel, since a command for
 * each type would deliver an aggregate's events out of order.
 */
final class GapReports {

    /**
     * Extends the period of the suggested catch-up command. An event enters the history only after its delivery, and a
     * node that is killed does not record its last deliveries.
     */
    private static final Duration MARGIN = Duration.ofMinutes(15);

    private GapReports() {}

    /** The rows must include all those of each consumer that has a gap. */
    static List<Gap> of(List<RolloutRow> rows) {
        Map<List<String>, List<RolloutRow>> byConsumer = new LinkedHashMap<>();
        for (RolloutRow row : rows) {
            byConsumer
                    .computeIfAbsent(List.of(row.events().channel(), row.consumer()), key -> new ArrayList<>())
                    .add(row);
        }
        List<Gap> gaps = new ArrayList<>();
        for (List<RolloutRow> all : byConsumer.values()) {
            List<RolloutRow> deliverable = new ArrayList<>();
            for (RolloutRow row : all) {
                if (row.hasCommand()) {
                    deliverable.add(row);
                } else if (row.isReported()) {
                    gaps.add(gap(List.of(row), all));
                }
            }
            if (!deliverable.isEmpty()) {
                gaps.add(gap(deliverable, all));
            }
        }
        return List.copyOf(gaps);
    }

    private static Gap gap(List<RolloutRow> missed, List<RolloutRow> all) {
        RolloutRow newest = Collections.max(missed, Comparator.comparing(RolloutRow::startedAt));
        String channel = newest.events().channel();
        Instant from =
                Collections.min(missed.stream().map(RolloutRow::expectedFrom).toList());
        Instant until = Collections.max(
                missed.stream().map(row -> requireNonNull(row.missedUntil())).toList());
        List<String> types = missed.stream().map(row -> row.events().type()).toList();
        if (types.contains(MissedEvents.ANY_TYPE)) {
            types = List.of();
        }
        String facts = "Nodes without the consumer '" + newest.consumer() + "' or its method have delivered "
                + (types.isEmpty() ? "" : "'" + String.join("', '", types) + "' ") + "events of the channel '" + channel
                + "' between " + seconds(from) + " and " + seconds(until.plusSeconds(1)) + ", so it has missed them. ";
        Optional<String> command = Optional.empty();
        if (newest.hasCommand()) {
            boolean allTypes = all.stream().noneMatch(row -> mustBeLeftOut(row, from));
            command = Optional.of(command(newest, allTypes ? List.of() : types, from, until));
        }
        Optional<String> type = types.size() == 1 ? Optional.of(types.get(0)) : Optional.empty();
        String explanation =
                facts + advice(newest, seconds(until.plus(RolloutRow.REPORTED).plusSeconds(1)));
        return new Gap(
                new ConsumerGap(channel, newest.consumer(), type, from, until, explanation, command),
                newest.replaces() != null);
    }

    /** Whether another consumer may have processed a row's events since the given time, as before a renaming. */
    private static boolean mustBeLeftOut(RolloutRow row, Instant from) {
        return !row.hasCommand()
                && (row.replaces() != null || row.expectedFrom().isAfter(from));
    }

    /** Only a command records that the events were delivered, so any other report lasts for its whole time. */
    private static String advice(RolloutRow row, Instant end) {
        if (row.hasCommand()) {
            return "While the consumer runs, this report and its alert last until the catch-up, or until " + end + ". "
                    + row.remedy().advice;
        }
        String advice = row.replaces() == null
                ? row.remedy().advice
                : "Those nodes had the consumer '" + row.replaces()
                        + "' instead. If that was only renamed, do not replay the events, since they have had their effect."
                        + " If the two are of different applications, give each its own outbox.source.";
        return advice + " While the consumer runs, this report and its alert last until " + end
                + ", also if you deliver the events.";
    }

    private static String command(RolloutRow row, List<String> types, Instant from, Instant until) {
        return "outboxctl catch-up --channel=" + ShellWord.of(row.events().channel()) + " --consumer="
                + ShellWord.of(row.consumer())
                + types.stream().map(type -> " --type=" + ShellWord.of(type)).collect(Collectors.joining())
                + " --from=" + from.truncatedTo(ChronoUnit.MILLIS) + " --until=" + seconds(until.plus(MARGIN))
                + " --reason=new-consumer --dry-run";
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
