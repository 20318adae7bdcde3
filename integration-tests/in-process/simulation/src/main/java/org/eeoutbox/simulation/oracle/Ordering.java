package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/** Promise 3: first effects keep their order, and so do those of a replay. */
record Ordering(Facts facts) {

    Stream<Violation> violations() {
        return Stream.concat(
                facts.effects().stream().flatMap(this::overtaken),
                facts.history().where(step -> step.kind == Kind.REPLAY).stream().flatMap(this::overtakenInReplay));
    }

    private Stream<Violation> overtaken(Effect effect) {
        Consumer consumer = effect.consumer();
        Event event = effect.event();
        if (facts.firstEffect(consumer, event).orElseThrow() != effect.tick()) {
            return Stream.empty();
        }
        return facts.orderedWith(event)
                .filter(other -> (consumer.takes(other) || blocks(other, effect)) && facts.wasDeployed(consumer, other))
                .filter(other -> facts.firstEffect(consumer, other).orElse(Step.OPEN) > effect.tick())
                .filter(other -> mustPrecede(other, effect) && !facts.wasPassedOver(consumer, other, effect.tick()))
                .map(other -> new Violation(
                        3, event.aggregate(), consumer + " has processed " + event + " before " + other + "."));
    }

    /** An event that nobody takes fails for every consumer, and so holds back its successors unless it is skipped. */
    private boolean blocks(Event unknown, Effect effect) {
        return facts.rules().unknown() == Rules.Unknown.FAILS
                && facts.rules().exhausted() != Rules.Exhausted.DROPPED
                && !facts.wasKnown(unknown, effect.tick())
                && !facts.isLate(unknown)
                && !facts.isLate(effect.event());
    }

    private boolean mustPrecede(Event other, Effect effect) {
        Event event = effect.event();
        boolean arrivedEarlier = facts.arrival(other) < facts.arrival(event);
        if (event.sequence() == 0) {
            return arrivedEarlier;
        }
        boolean rejects = effect.consumer().hasInbox() && facts.rules().rejectsLate();
        boolean bySequence = rejects && facts.rules().order() == Rules.Order.REJECT;
        if (rejects && facts.isLate(other)) {
            return bySequence && other.sequence() < event.sequence() && leavesGap(other, effect);
        }
        if (other.sequence() > event.sequence()) {
            // Without offsets a late arrival looks like a redelivery, which may pass the events after it.
            return arrivedEarlier
                    && !bySequence
                    && !facts.history().has(step -> step.kind == Kind.NO_OFFSETS && step.start < effect.tick());
        }
        return arrivedEarlier;
    }

    /**
     * A consumer may start in the middle of a sequence, so there is a gap only behind an event that it has processed. Passing
     * over an event gives up the gaps before it.
     */
    private boolean leavesGap(Event missing, Effect effect) {
        boolean givenUp = facts.orderedWith(missing)
                .anyMatch(later -> later.sequence() > missing.sequence()
                        && facts.wasPassedOver(effect.consumer(), later, effect.tick()));
        return !givenUp
                && facts.effects().stream()
                        .filter(earlier -> earlier.consumer() == effect.consumer() && earlier.tick() < effect.tick())
                        .anyMatch(earlier -> earlier.event().isOrderedWith(missing)
                                && earlier.event().sequence() < missing.sequence());
    }

    /** A replayed event that fails holds nobody back, but one whose first call is merely slow does. */
    private Stream<Violation> overtakenInReplay(Step replay) {
        History history = facts.history();
        boolean disturbed = history.has(step -> step.kind == Kind.OUTAGE
                || (step.kind == Kind.NODE && !step.isOpen() && step.result != Result.OK && step.end > replay.start)
                || (step.aggregate.equals(replay.aggregate)
                        && !step.equals(replay)
                        && List.of(Kind.REPLAY, Kind.SKIP, Kind.DISCARD, Kind.ERASE, Kind.REPAIR, Kind.RELEASE)
                                .contains(step.kind)));
        if (disturbed) {
            return Stream.empty();
        }
        List<Step> sends = history.where(
                step -> step.kind == Kind.RESEND && step.consumer == null && step.aggregate.equals(replay.aggregate));
        return sends.stream()
                .flatMap(later -> sends.stream()
                        .filter(earlier -> isFirstAndSuccessful(earlier, sends) && precedes(earlier, later))
                        .flatMap(earlier -> passing(earlier, later).stream()));
    }

    private static boolean isFirstAndSuccessful(Step send, List<Step> sends) {
        return send.result == Result.OK
                && sends.stream()
                        .noneMatch(other -> other.start < send.start && other.isAbout(requireNonNull(send.event)));
    }

    private static boolean precedes(Step earlier, Step later) {
        Event one = requireNonNull(earlier.event);
        Event other = requireNonNull(later.event);
        return one.isOrderedWith(other) && one.sequence() < other.sequence();
    }

    private Optional<Violation> passing(Step earlier, Step later) {
        return effectOf(earlier)
                .flatMap(first -> effectOf(later).filter(second -> second.tick() < first.tick()))
                .map(second -> new Violation(
                        3,
                        later.aggregate,
                        "In a replay, " + second.consumer() + " has processed " + later.event + " before "
                                + earlier.event + "."));
    }

    /** The inbox drops replays, so only the consumer without it shows their order. */
    private Optional<Effect> effectOf(Step send) {
        List<Step> calls = facts.history()
                .where(step -> step.kind == Kind.CALL
                        && !step.fromCopy
                        && step.node.equals(send.node)
                        && step.isAbout(requireNonNull(send.event))
                        && send.covers(step.start)
                        && send.covers(step.end)
                        && step.result == Result.OK);
        return facts.effects().stream()
                .filter(effect -> !effect.consumer().hasInbox()
                        && calls.stream().anyMatch(call -> call.isAbout(effect.event()) && call.covers(effect.tick())))
                .findFirst();
    }
}
