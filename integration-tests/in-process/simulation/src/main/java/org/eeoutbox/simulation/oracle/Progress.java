package org.eeoutbox.simulation.oracle;

import java.util.List;
import java.util.Optional;
import org.eeoutbox.simulation.oracle.Step.Kind;

/**
 * Promise 13: what goes on while one consumer's service is down. It counts events and measures no time. An invocation counts as
 * progress, since a loaded machine can make a healthy call time out; the other promises see to its effect.
 */
public record Progress(History history) {

    static final int PROMISE = 13;

    /** Each node has to find out for itself that a consumer is sick or has recovered, and may probe it now and then. */
    static final int TOLERATED = 20;

    /** Whether the consumer has been invoked with the event or with a copy of it. */
    public boolean hasReached(Consumer consumer, Event event) {
        return history.has(step -> invokes(step, consumer, event));
    }

    /** Whether it has been invoked with the original, for which the channel's other consumers and the ack then wait. */
    public boolean wasCalledDirectly(Consumer consumer, Event event) {
        return history.has(step -> invokes(step, consumer, event) && !step.fromCopy);
    }

    /** Whether the original no longer waits for the consumer. */
    public boolean hasPassed(Consumer consumer, Event event) {
        return history.isDelivered(event)
                || !history.has(step -> invokes(step, consumer, event) && !step.fromCopy && step.isOpen());
    }

    private static boolean invokes(Step step, Consumer consumer, Event event) {
        return step.kind == Kind.INVOKE && step.consumer == consumer && step.isAbout(event);
    }

    /** With how many of the originals it has been invoked. */
    public long calledDirectly(Consumer consumer, List<Event> events) {
        return events.stream()
                .filter(event -> wasCalledDirectly(consumer, event))
                .count();
    }

    /** For events that were produced one after the other during the consumer's outage. */
    public Optional<Violation> notDiverted(Consumer sick, List<Event> events) {
        long direct = calledDirectly(sick, events);
        return violationIf(
                direct > TOLERATED,
                direct + " of " + events.size() + " new events have waited for " + sick + ", whose service is down.");
    }

    /** For events that the consumer has got one after the other, while its service was working for them. */
    public Optional<Violation> stillDiverted(Consumer healthy, List<Event> events) {
        long parked = events.size() - calledDirectly(healthy, events);
        return violationIf(
                parked > TOLERATED,
                parked + " of " + events.size() + " new events were parked for " + healthy + ", whose service works.");
    }

    private static Optional<Violation> violationIf(boolean broken, String text) {
        return broken ? Optional.of(new Violation(PROMISE, "", text)) : Optional.empty();
    }

    /** For an event that has not reached a consumer whose service works for it. */
    public static Violation starved(Consumer healthy, Event event) {
        return new Violation(PROMISE, "", event + " has not reached " + healthy + ", whose service works.");
    }

    /** For an event that fails in every call, while the consumer's service works. */
    public static Violation notQuarantined(Event poison, List<Row> rows) {
        return new Violation(
                Breakers.PROMISE, "", "The poison event " + poison + " is not quarantined. Rows: " + rows + ".");
    }
}
