package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;

/** Judges a history and the effects that the database holds. */
public final class Oracle {

    private final Facts facts;

    /** The effects must have been read while no consumer was running. */
    public Oracle(Rules rules, History history, List<Effect> effects) {
        this.facts = Facts.of(rules, history, effects);
    }

    /**
     * Checks every promise but 5 and 13, which need the run to go on until they are kept.
     *
     * @param rows all that the outbox's tables hold
     */
    public List<Violation> violations(List<Row> rows) {
        Invocations invocations = new Invocations(facts);
        Breakers breakers = new Breakers(facts, invocations);
        return Stream.of(
                        losses(rows),
                        repeats(),
                        new Ordering(facts).violations(),
                        new Removals(facts).violations(rows),
                        new Retries(facts, invocations).violations(),
                        new MessageAttempts(facts, invocations).violations(),
                        new RowAttempts(facts, invocations, breakers).violations(),
                        new Partitions(facts).violations(),
                        interruptedCommits(invocations),
                        wrongTenants(),
                        callsDuringPauses(),
                        new Requests(facts).violations(rows),
                        breakers.violations(),
                        new LastAttempts(facts, invocations).violations())
                .flatMap(each -> each)
                .toList();
    }

    /** The ways in which the history's deliveries have ended. */
    public Set<Outcome> outcomes() {
        return new Outcomes(facts).find();
    }

    /** Only the inbox gives a consumer of the simulation a transaction. */
    private Stream<Violation> interruptedCommits(Invocations invocations) {
        return facts.history().where(step -> step.kind == Kind.CALL).stream()
                .filter(call -> requireNonNull(call.consumer).hasInbox() && invocations.wasInterrupted(call))
                .filter(facts::hasCommitted)
                .map(call -> new Violation(
                        9,
                        call.aggregate,
                        call.consumer + " was interrupted with " + call.event + ", but has committed."));
    }

    private Stream<Violation> wrongTenants() {
        return facts.history().where(step -> step.kind == Kind.CALL).stream()
                .filter(call -> !call.tenant.equals(requireNonNull(call.event).tenant()))
                .map(call -> new Violation(
                        10,
                        call.aggregate,
                        call.consumer + " was called with " + call.event + " as '" + call.tenant + "'."));
    }

    /** A call or a batch may be under way when a node learns of a pause, but not with an event that is produced afterwards. */
    private Stream<Violation> callsDuringPauses() {
        return facts.history().where(step -> step.kind == Kind.CONSUMER_PAUSED).stream()
                .flatMap(pause -> facts
                        .history()
                        .where(call ->
                                call.kind == Kind.INVOKE && call.consumer == pause.consumer && pause.covers(call.start))
                        .stream()
                        .filter(call -> facts.wasProducedDuring(pause, requireNonNull(call.event))))
                .map(call -> new Violation(
                        12, call.aggregate, call.consumer + " was paused, but was called with " + call.event + "."));
    }

    private Stream<Violation> losses(List<Row> rows) {
        return facts.events().stream()
                .filter(this::hasLeftItsSource)
                .flatMap(event -> Stream.of(Consumer.values())
                        .filter(consumer -> isOwed(consumer, event)
                                && facts.firstEffect(consumer, event).isEmpty()
                                && !facts.wasRemoved(consumer, event, Step.OPEN)
                                && rows.stream().noneMatch(row -> keeps(row, consumer, event)))
                        .map(consumer -> new Violation(
                                1, event.aggregate(), event + " was neither processed by " + consumer + " nor kept.")));
    }

    private boolean hasLeftItsSource(Event event) {
        return facts.rules().local()
                || facts.history()
                        .has(step -> step.kind == Kind.RECEIVE && step.isAbout(event) && step.result == Step.Result.OK);
    }

    /** An event of an unknown type waits for the one consumer that can take it. */
    private boolean isOwed(Consumer consumer, Event event) {
        return consumer.takes(event)
                && (facts.wasDeployed(consumer, event)
                        || (consumer == Consumer.REFUNDS && facts.rules().keepsUnknown()));
    }

    private boolean keeps(Row row, Consumer consumer, Event event) {
        return row.event().equals(event)
                && !row.isRequest()
                && !row.state().equals("published")
                && (row.consumer() == null || row.consumer() == consumer || !facts.wasDeployed(consumer, event));
    }

    private Stream<Violation> repeats() {
        return facts.effects().stream()
                .filter(effect -> effect.consumer().hasInbox()
                        && facts.firstEffect(effect.consumer(), effect.event()).orElseThrow() != effect.tick())
                .map(effect -> new Violation(
                        2,
                        effect.event().aggregate(),
                        effect.consumer() + " has processed the id of " + effect.event() + " twice."));
    }

    /**
     * For promise 5: whether a row fails by the settings, although every event has arrived and no fault is left. Only such a
     * row needs an operator to discard it.
     */
    public boolean isHopeless(Row row, Set<Consumer> deployed) {
        if (row.isRequest()) {
            return false;
        }
        Event event = row.event();
        boolean unknown = deployed.stream().noneMatch(each -> each.takes(event) && facts.wasDeployed(each, event));
        return (unknown && facts.rules().keepsUnknown())
                || deployed.stream()
                        .filter(consumer -> row.consumer() == null || row.consumer() == consumer)
                        .anyMatch(consumer -> isRejected(consumer, event));
    }

    private boolean isRejected(Consumer consumer, Event event) {
        if (!consumer.hasInbox() || !facts.rules().rejectsLate() || event.sequence() == 0) {
            return false;
        }
        return facts.wasErased(event.aggregate(), Step.OPEN)
                || facts.hasMissedTheStart(consumer, event)
                || facts.orderedWith(event)
                        .filter(later -> later.sequence() > event.sequence())
                        .anyMatch(later -> hasMovedTheOrderCheck(consumer, later, event));
    }

    /** Any event that reaches the inbox can move the check past one that is late or was passed over. */
    private boolean hasMovedTheOrderCheck(Consumer consumer, Event later, Event event) {
        if (facts.firstEffect(consumer, later).isPresent()) {
            return true;
        }
        boolean outOfOrder = facts.isLate(event) || facts.wasPassedOver(consumer, event, Step.OPEN);
        boolean arrivedFirst = facts.orderedWith(later).allMatch(other -> facts.arrival(other) > facts.arrival(later));
        return outOfOrder
                && (arrivedFirst || !consumer.takes(later) || facts.wasPassedOver(consumer, later, Step.OPEN));
    }

    /** For promise 5: an event that was produced after everything had drained must be tried before it is parked. */
    public Optional<Violation> undrained(Event probe) {
        List<Step> steps = facts.history().where(step -> step.isAbout(probe));
        return steps.stream()
                .filter(call -> call.kind == Kind.CALL && call.fromCopy)
                .filter(call -> !mayShowGap(requireNonNull(call.consumer), probe))
                .filter(call -> steps.stream()
                        .noneMatch(step -> step.kind == Kind.CALL && !step.fromCopy && step.consumer == call.consumer))
                .filter(call -> !mayHaveTimedOut(steps.get(0), call) && !mayHaveBeenDiverted(steps.get(0), call))
                .filter(call -> !mayHaveMetOpenBreaker(steps, call))
                .map(call -> new Violation(
                        5, probe.aggregate(), probe + " was parked for " + call.consumer + " although nothing failed."))
                .findFirst();
    }

    /** The inbox learns of an operator's decision only with the next copy. */
    private boolean mayShowGap(Consumer consumer, Event probe) {
        return consumer.hasInbox()
                && facts.rules().order() == Rules.Order.REJECT
                && (facts.hasMissedTheStart(consumer, probe)
                        || facts.orderedWith(probe)
                                .anyMatch(other -> other.sequence() == probe.sequence() - 1
                                        && facts.wasPassedOver(consumer, other, Step.OPEN)));
    }

    /** The nodes forget their calls before the probes, but on a loaded machine the call with another probe can be slow. */
    private boolean mayHaveBeenDiverted(Step produced, Step call) {
        History history = facts.history();
        Optional<Step> forgotten =
                history.where(step -> step.kind == Kind.TIME_PASSES && step.start < produced.start).stream()
                        .reduce((earlier, later) -> later);
        return forgotten
                .filter(since -> facts.rules()
                        .divertsAfter()
                        .filter(limit -> Duration.between(since.startedAt, call.startedAt)
                                        .compareTo(limit)
                                >= 0)
                        .isPresent())
                .filter(since -> history.has(step -> step.kind == Kind.INVOKE
                        && !step.fromCopy
                        && step.consumer == call.consumer
                        && step.start > since.start))
                .isPresent();
    }

    /** A node's breaker stays open until a call succeeds there, and the other node may have delivered all copies. */
    private boolean mayHaveMetOpenBreaker(List<Step> ofProbe, Step call) {
        Breakers breakers = new Breakers(facts, new Invocations(facts));
        return ofProbe.stream()
                .filter(step -> (step.kind == Kind.RECEIVE || step.isSend()) && step.consumer == null)
                .anyMatch(original -> breakers.mayHaveBeenOpen(call.consumer, original));
    }

    private boolean mayHaveTimedOut(Step from, Step to) {
        return facts.rules()
                .timeout()
                .filter(limit -> Duration.between(from.startedAt, to.startedAt).compareTo(limit) >= 0)
                .isPresent();
    }

    /** The steps and effects of the violation's aggregate and those of no aggregate, without the middle of a long history. */
    public String shortened(Violation violation, int limit) {
        return facts.history().shortened(violation, facts.stored(), limit);
    }
}
