package org.eeoutbox.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.Event.Origin;
import org.eeoutbox.simulation.oracle.Step;

/** Produces the events of a few aggregates, to the local channel or to the broker. Confined to the run's thread. */
final class Producer {

    static final String AGGREGATE_TYPE = "order";

    private static final List<String> OWN = List.of("a", "b", "c");
    private static final List<String> FOREIGN = List.of("x", "y");

    private final World world;
    private final Broker broker;
    private final List<String> aggregates = new ArrayList<>();
    private final List<Event> produced = new ArrayList<>();
    private final List<Stored> appended = new ArrayList<>();
    private final List<Stored> missing = new ArrayList<>();
    private final double refundRate;
    private final double unorderedRate;
    private final double missingRate;
    private int newOfFirstTenant;
    private int newOfOtherTenant;

    Producer(World world, Broker broker) {
        this.world = world;
        this.broker = broker;
        Settings settings = world.settings();
        Dice dice = new Dice(world.seed(), "producer");
        aggregates.addAll(OWN.subList(0, settings.hasTenants() ? dice.of(2, 3) : dice.of(1, 1, 2, 3)));
        if (!settings.local()) {
            aggregates.addAll(FOREIGN.subList(0, dice.of(0, 0, 1, 2)));
        }
        refundRate = settings.topology() == Settings.Topology.SAME ? dice.of(0.0, 0.0, 0.25) : 0.3;
        unorderedRate = dice.of(0.0, 0.0, 0.2);
        boolean blockedByGap =
                settings.blocks() && settings.rules(Duration.ZERO).rejectsLate();
        missingRate = settings.local() || blockedByGap ? 0 : dice.of(0.0, 0.2);
    }

    /** Those that have events and have not been retired. */
    List<String> aggregates() {
        return produced.stream()
                .map(Event::aggregate)
                .distinct()
                .filter(aggregates::contains)
                .toList();
    }

    /** The aggregate type under which the outbox stores an aggregate's rows. */
    static String typeOf(String aggregate) {
        return FOREIGN.contains(aggregate) ? "key" : AGGREGATE_TYPE;
    }

    /** Produces no more events for an aggregate, as an erasure requires. */
    void retire(String aggregate) {
        aggregates.remove(aggregate);
    }

    void produce(Dice dice) {
        dice.among(aggregates).ifPresent(aggregate -> {
            String type = dice.chance(refundRate) ? Event.REFUNDED : Event.PLACED;
            Origin origin = originOf(aggregate);
            if (origin == Origin.ORDERED && dice.chance(unorderedRate)) {
                origin = world.settings().local() && dice.chance(0.6) ? Origin.SCHEDULED : Origin.UNORDERED;
            }
            // A stream processor copies its input's id to each record that it derives.
            Optional<String> twin = dice.among(produced.stream()
                            .filter(each -> each.origin() == Origin.FOREIGN)
                            .toList())
                    .filter(each -> FOREIGN.contains(aggregate) && dice.chance(0.3))
                    .map(Event::id);
            publish(create(aggregate, type, origin, twin), dice.chance(missingRate), dice.between(0, 150));
        });
    }

    /** Several events of one aggregate that arrive together, so that they can share a batch. One may be a refund. */
    void burst(Dice dice) {
        dice.among(aggregates)
                .ifPresent(aggregate -> broker.together(() -> {
                    int refund = dice.between(1, 4);
                    for (int i = dice.between(3, 4); i >= 0; i--) {
                        String type = i == refund && i < 3 ? Event.REFUNDED : Event.PLACED;
                        publish(create(aggregate, type, originOf(aggregate), Optional.empty()), false, 0);
                    }
                }));
    }

    /** Empty if all aggregates are retired. */
    Optional<String> anyAggregate(Dice dice) {
        return dice.among(aggregates);
    }

    /** An ordinary event, whose first calls may be scripted. */
    Event produceFor(String aggregate, Calls.Scripted... firstCalls) {
        return produceScripted(aggregate, originOf(aggregate), firstCalls);
    }

    /** The same without a place in an order. */
    Event produceUnordered(Calls.Scripted... firstCalls) {
        return produceScripted(OWN.get(0), Origin.UNORDERED, firstCalls);
    }

    private Event produceScripted(String aggregate, Origin origin, Calls.Scripted... firstCalls) {
        Event event = create(aggregate, Event.PLACED, origin, Optional.empty());
        world.calls().script(event, List.of(firstCalls));
        publish(event, false, 0);
        return event;
    }

    /** The only event of a new aggregate, which is prepared before any consumer can get it. */
    Event produceForNewAggregate(boolean ofOtherTenant, Consumer<Event> prepare) {
        String aggregate = (ofOtherTenant ? "q" + ++newOfOtherTenant : "p" + ++newOfFirstTenant) + '.';
        Event event = create(aggregate, Event.PLACED, Origin.ORDERED, Optional.empty());
        prepare.accept(event);
        publish(event, false, 0);
        return event;
    }

    /** An ordinary event for each aggregate. */
    List<Event> probe() {
        return aggregates().stream().map(aggregate -> produceFor(aggregate)).toList();
    }

    private static Origin originOf(String aggregate) {
        return FOREIGN.contains(aggregate) ? Origin.FOREIGN : Origin.ORDERED;
    }

    /** Named after its aggregate and its place there: a3, or a3u for one that is in no order. */
    private Event create(String aggregate, String type, Origin origin, Optional<String> id) {
        long number = 1
                + produced.stream()
                        .filter(each -> each.aggregate().equals(aggregate) && each.origin() == origin)
                        .count();
        String name = aggregate + number + (origin == Origin.UNORDERED ? "u" : origin == Origin.SCHEDULED ? "s" : "");
        Event event = new Event(
                name,
                id.orElse(UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString()),
                aggregate,
                Aggregate.of(aggregate, world.settings()).tenant(),
                type,
                origin,
                origin == Origin.ORDERED ? number : 0);
        String twin = produced.stream()
                .filter(each -> each.id().equals(event.id()))
                .map(each -> " with the id of " + each)
                .findFirst()
                .orElse("");
        produced.add(event);
        world.tables().register(event);
        world.history().step(Step.Kind.PRODUCE).of(event).note(type + twin).begin();
        return event;
    }

    private void publish(Event event, boolean goesMissing, int delayMillis) {
        Instant now = Instant.now();
        Aggregate aggregate = Aggregate.of(event.aggregate(), world.settings());
        if (world.settings().local()) {
            OutboxMessage.Builder message = OutboxMessage.about(AGGREGATE_TYPE, aggregate.id())
                    .channel(Settings.CHANNEL)
                    .type(event.type())
                    .contentType("text/plain")
                    .payload(event.name().getBytes(UTF_8));
            if (event.origin() == Origin.SCHEDULED) {
                message.unordered().availableAt(now.plusMillis(delayMillis)).cancellable();
            } else if (event.origin() == Origin.UNORDERED) {
                message.unordered();
            }
            world.site().append(event.tenant(), message.build());
        } else if (goesMissing) {
            missing.add(new Stored(event, aggregate, now, now));
        } else {
            append(new Stored(event, aggregate, now, now));
        }
    }

    private void append(Stored record) {
        appended.add(record);
        broker.append(record.appendedNow());
    }

    /** Sends the last few events again, as a relay does that has crashed between their acks and their settlement. */
    void duplicate(Dice dice) {
        int from = Math.max(0, appended.size() - dice.between(1, 4));
        int to = Math.min(appended.size(), from + dice.between(1, 4));
        List.copyOf(appended.subList(from, to)).forEach(this::append);
    }

    void sendOneMissing(Dice dice) {
        dice.among(missing).ifPresent(record -> {
            missing.remove(record);
            append(record);
        });
    }

    void sendAllMissing() {
        missing.forEach(this::append);
        missing.clear();
    }
}
