package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.eeoutbox.simulation.oracle.Step.Kind;
import org.eeoutbox.simulation.oracle.Step.Result;

/**
 * The questions that several promises ask of a history and its effects.
 *
 * @param effects without those of requests to reprocess, which neither deliver an event nor have a place in its order
 * @param stored all effects
 */
record Facts(Rules rules, History history, List<Effect> effects, List<Effect> stored) {

    private static final Set<Kind> INTERVENTIONS = Set.of(
            Kind.REPUBLISH, Kind.REPAIR, Kind.RELEASE, Kind.SKIP, Kind.DISCARD, Kind.ERASE, Kind.REPLAY, Kind.HURRY);

    static Facts of(Rules rules, History history, List<Effect> stored) {
        List<Step> requested = history.where(step -> step.kind == Kind.CALL && step.request != null);
        List<Effect> effects = stored.stream()
                .filter(effect -> requested.stream().noneMatch(call -> call.effect == effect.tick()))
                .toList();
        return new Facts(rules, history, effects, stored);
    }

    boolean hasCommitted(Step call) {
        return stored.stream().anyMatch(effect -> effect.tick() == call.effect);
    }

    /** Whether a node has a consumer for the event. */
    boolean isTakenOn(String node, Event event) {
        return history.has(step -> step.kind == Kind.NODE && step.node.equals(node) && takes(step, event));
    }

    /** Whether a node that had started by then has a consumer for the event. */
    boolean wasKnown(Event event, long before) {
        return history.has(step -> step.kind == Kind.NODE && step.start < before && takes(step, event));
    }

    private static boolean takes(Step node, Event event) {
        return node.consumers.stream().anyMatch(consumer -> consumer.takes(event));
    }

    /** Whether an operator has acted on the aggregate between two ticks. */
    boolean hasIntervention(String aggregate, long from, long to) {
        return history.has(step -> INTERVENTIONS.contains(step.kind)
                && step.aggregate.equals(aggregate)
                && step.start < to
                && step.end > from);
    }

    /** Whether the result of a send may have been lost, or its row changed, between two ticks. */
    boolean isRowDisturbed(Step send, long from, long to) {
        return hasIntervention(send.aggregate, from, to)
                || history.has(step -> step.kind == Kind.REPLAY && step.aggregate.equals(send.aggregate))
                || history.has(step -> step.node.equals(send.node)
                        && (step.kind == Kind.OUTAGE
                                ? step.start < to && step.end > from
                                : step.kind == Kind.NODE && step.end < to));
    }

    List<Event> events() {
        return history.where(step -> step.kind == Kind.PRODUCE).stream()
                .map(step -> requireNonNull(step.event))
                .toList();
    }

    Stream<Event> orderedWith(Event event) {
        return events().stream().filter(other -> !other.equals(event) && other.isOrderedWith(event));
    }

    /** When it was committed to the local channel, or first received from the broker; {@link Step#OPEN} if never. */
    long arrival(Event event) {
        return first(rules.local() ? Kind.PRODUCE : Kind.RECEIVE, event);
    }

    private long first(Kind kind, Event event) {
        return history.where(step -> step.kind == kind && step.isAbout(event)).stream()
                .mapToLong(step -> step.start)
                .findFirst()
                .orElse(Step.OPEN);
    }

    /** Whether an event that its producer numbered after it has arrived before it. */
    boolean isLate(Event event) {
        return orderedWith(event)
                .anyMatch(other -> other.sequence() > event.sequence() && arrival(other) < arrival(event));
    }

    /** Whether the consumer was deployed before the event was produced, and so cannot miss it. */
    boolean wasDeployed(Consumer consumer, Event event) {
        long produced = first(Kind.PRODUCE, event);
        return history.has(step -> step.kind == Kind.DEPLOYED && step.consumer == consumer && step.covers(produced));
    }

    boolean wasProducedDuring(Step step, Event event) {
        return step.covers(first(Kind.PRODUCE, event));
    }

    /** For the inbox, a tenant's events with one id are one. */
    OptionalLong firstEffect(Consumer consumer, Event event) {
        return effects.stream()
                .filter(effect -> effect.consumer() == consumer)
                .filter(effect -> consumer.hasInbox()
                        ? effect.event().id().equals(event.id())
                                && effect.event().tenant().equals(event.tenant())
                        : effect.event().equals(event))
                .mapToLong(Effect::tick)
                .min();
    }

    boolean wasErased(String aggregate, long before) {
        return history.has(step -> step.kind == Kind.ERASE && step.aggregate.equals(aggregate) && step.start < before);
    }

    /** Whether such an operation on the event, or on the consumer's copy, had begun by then and may have succeeded. */
    boolean wasOperated(Kind kind, Consumer consumer, Event event, long before) {
        return history.has(step -> step.kind == kind
                && step.isAbout(event)
                && step.request == null
                && step.start < before
                && step.result != Result.FAILED
                && (step.consumer == null || step.consumer == consumer || !wasDeployed(consumer, event)));
    }

    /** Whether an operator or a setting has taken the event from the consumer, or had begun to by then. */
    boolean wasRemoved(Consumer consumer, Event event, long before) {
        return wasErased(event.aggregate(), before)
                || wasOperated(Kind.DISCARD, consumer, event, before)
                || (rules.exhausted() == Rules.Exhausted.DROPPED && mayHaveFailed(consumer, event))
                || (rules.exhausted() == Rules.Exhausted.DEAD_LETTERED
                        && history.has(step -> step.kind == Kind.RECEIVE
                                && step.isAbout(event)
                                && step.result == Result.FAILED
                                && step.end < before));
    }

    /** Whether the event no longer has a place in the consumer's order. */
    boolean wasPassedOver(Consumer consumer, Event event, long before) {
        return wasRemoved(consumer, event, before) || wasOperated(Kind.SKIP, consumer, event, before);
    }

    /** A timeout, an outage or the inbox can fail a delivery before the consumer's method is entered, or after it. */
    private boolean mayHaveFailed(Consumer consumer, Event event) {
        return rules.timeout().isPresent()
                || !wasDeployed(consumer, event)
                || (consumer.hasInbox() && mayBeRejected(consumer, event))
                || history.has(step -> step.kind == Kind.OUTAGE)
                || history.has(step -> step.kind == Kind.CALL
                        && step.isAbout(event)
                        && step.consumer == consumer
                        && step.result != Result.OK
                        && step.askedWait == null);
    }

    private boolean mayBeRejected(Consumer consumer, Event event) {
        return rules.rejectsLate()
                && event.sequence() > 0
                && (isLate(event)
                        || hasMissedTheStart(consumer, event)
                        || orderedWith(event).anyMatch(this::isLate));
    }

    /** Whether the aggregate has an event from before the consumer was deployed, which it may get or not. */
    boolean hasMissedTheStart(Consumer consumer, Event event) {
        return Stream.concat(Stream.of(event), orderedWith(event)).anyMatch(each -> !wasDeployed(consumer, each));
    }
}
