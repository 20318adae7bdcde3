package org.eeoutbox.jpa.store.rollout;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.consumer.MissedEvents.Events;
import org.eeoutbox.internal.log.ShellWord;
import org.eeoutbox.jpa.store.copies.ConsumerTable;
import org.eeoutbox.operations.ConsumerGap;
import org.jspecify.annotations.Nullable;

/** A row of outbox_rollout, whose columns v8.sql explains, with the database's time at which it was read. */
record RolloutRow(
        Events events,
        String consumer,
        Remedy remedy,
        Instant startedAt,
        Instant seenAt,
        Instant expectedFrom,
        @Nullable Instant missedUntil,
        @Nullable String replaces,
        Instant readAt) {

    /** How long missed events are reported. Equals the default retention of the history. */
    static final Duration REPORTED = Duration.ofDays(1);

    /**
     * Extends the period of the suggested catch-up command. An event enters the history only after its delivery, and a
     * node that is killed does not record its last deliveries.
     */
    private static final Duration MARGIN = Duration.ofMinutes(15);

    boolean isRunning() {
        return seenAt.isAfter(readAt.minus(ConsumerTable.VALIDITY));
    }

    boolean hasGap() {
        return missedUntil != null && missedUntil.isAfter(readAt.minus(REPORTED));
    }

    /**
     * Whether operators are shown that this consumer has missed events. Nothing is missed on nodes that have the same
     * consumer without {@code @Idempotent}, under its class's name.
     */
    boolean isReported() {
        return isRunning() && hasGap() && !(remedy == Remedy.GAINED_INBOX && replaces != null);
    }

    /**
     * Whether this row's consumer has the same name as {@code other}, or may be {@code other} with {@code @Idempotent}
     * added.
     */
    boolean mayBeSameConsumer(MissedEvents.Interest other) {
        return consumer.equals(other.consumer()) || (remedy == Remedy.GAINED_INBOX && !other.ignoresDuplicates());
    }

    /**
     * Whether a node that starts at the given time continues this row's period of possibly missed events, instead of
     * beginning a new one.
     */
    boolean isContinuedAt(Instant start) {
        return !(missedUntil == null ? expectedFrom : missedUntil).isBefore(start.minus(REPORTED));
    }

    boolean isOf(MissedEvents.Interest interest) {
        return consumer.equals(interest.consumer()) && events.equals(interest.events());
    }

    ConsumerGap gap() {
        Instant until = requireNonNull(missedUntil);
        Optional<String> type = Optional.of(events.type()).filter(name -> !name.equals(MissedEvents.ANY_TYPE));
        String facts = "Nodes without the consumer '" + consumer + "' have delivered "
                + type.map(name -> "'" + name + "' ").orElse("") + "events of the channel '" + events.channel()
                + "' between " + seconds(expectedFrom) + " and " + seconds(until.plusSeconds(1))
                + ", so it has missed them. ";
        String advice = remedy.advice;
        Optional<String> command = Optional.empty();
        if (replaces != null) {
            advice = "Those nodes had the consumer '" + replaces
                    + "' instead. If that was only renamed, do not replay the events, since they have had their effect.";
        } else if (remedy.hasCommand) {
            command = Optional.of("outboxctl catch-up --channel=" + ShellWord.of(events.channel()) + " --consumer="
                    + ShellWord.of(consumer)
                    + type.map(name -> " --type=" + ShellWord.of(name)).orElse("")
                    + " --from=" + expectedFrom.truncatedTo(ChronoUnit.MILLIS) + " --until="
                    + seconds(until.plus(MARGIN)) + " --reason=new-consumer --dry-run");
        }
        return new ConsumerGap(events.channel(), consumer, type, expectedFrom, until, facts + advice, command);
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
