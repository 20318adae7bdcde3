package org.eeoutbox.jpa.store.rollout;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.eeoutbox.internal.consumer.Rollouts;
import org.eeoutbox.internal.consumer.Rollouts.Events;
import org.eeoutbox.jpa.store.copies.ConsumerTable;
import org.eeoutbox.operations.ConsumerGap;
import org.jspecify.annotations.Nullable;

/** A row of outbox_rollout, whose columns v8.sql explains. */
record RolloutRow(
        Events events,
        String consumer,
        Remedy remedy,
        Instant startedAt,
        Instant seenAt,
        Instant expectedFrom,
        @Nullable Instant missedUntil,
        @Nullable String replaces) {

    /** How long a gap is reported, which is the default retention of the history. */
    static final Duration REPORTED = Duration.ofDays(1);

    /** An event enters the history after its delivery, and a node that is killed does not record its last deliveries. */
    private static final Duration MARGIN = Duration.ofMinutes(15);

    boolean isRunning(Instant now) {
        return seenAt.isAfter(now.minus(ConsumerTable.VALIDITY));
    }

    boolean hasGap(Instant now) {
        return missedUntil != null && missedUntil.isAfter(now.minus(REPORTED));
    }

    ConsumerGap gap() {
        Instant until = requireNonNull(missedUntil);
        Optional<String> type = Optional.of(events.type()).filter(name -> !name.equals(Rollouts.ANY_TYPE));
        String facts = "Nodes without the consumer '" + consumer + "' have delivered "
                + type.map(name -> "'" + name + "' ").orElse("") + "events of the channel '" + events.channel()
                + "' between " + seconds(expectedFrom) + " and " + seconds(until.plusSeconds(1))
                + ", so it has missed them. ";
        String advice = remedy.advice;
        Optional<String> command = Optional.empty();
        if (replaces != null) {
            advice = "Those nodes had the consumer '" + replaces
                    + "' instead. If that was only renamed, do not replay the events, since they have had their effect.";
        } else if (remedy.replays) {
            command = Optional.of("outboxctl replay --channel=" + shellWord(events.channel())
                    + type.map(name -> " --type=" + shellWord(name)).orElse("")
                    + " --from=" + expectedFrom.truncatedTo(ChronoUnit.MILLIS) + " --until="
                    + seconds(until.plus(MARGIN)) + " --reason=new-consumer --yes");
        }
        return new ConsumerGap(events.channel(), consumer, type, expectedFrom, until, facts + advice, command);
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    private static String shellWord(String text) {
        return text.matches("[\\w.:/-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
