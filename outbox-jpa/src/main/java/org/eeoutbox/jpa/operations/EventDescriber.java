package org.eeoutbox.jpa.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.jpa.operations.InboxEvidence.Absent;
import org.eeoutbox.jpa.operations.InboxEvidence.Doubtful;
import org.eeoutbox.jpa.operations.InboxEvidence.Finding;
import org.eeoutbox.jpa.operations.InboxEvidence.Processed;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventView;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the facts about an aggregate's events into views, and decides which consumers each one lists.
 *
 * <p>No table lists subscriptions. A channel's consumers are taken to be those that have a key or a copy of any of these events
 * from it, and those that park where such a consumer does. A broker's incoming channel need not have the outgoing one's name.
 */
@NullMarked
final class EventDescriber {

    /** How a local consumer's error begins: with its method, whose class is the first group. */
    private static final Pattern METHOD =
            Pattern.compile("(?:[\\w$]+\\.)*(?:\\w+\\$)*(\\p{Lu}\\w*)\\.\\p{Ll}[\\w$]*(?=: )");

    private final Lookup lookup;
    private final Optional<AggregateRef> aggregate;
    private final Optional<String> tenant;
    private final InboxEvidence inbox;
    private final Map<Optional<String>, Set<String>> consumersByChannel = new HashMap<>();

    EventDescriber(Lookup lookup, AggregateRef aggregate, List<EventFacts> context) throws SQLException {
        this(lookup, Optional.of(aggregate), aggregate.tenant(), context);
    }

    /** Reads the inbox, which must come after the rows: a copy leaves its table only once its key is committed. */
    EventDescriber(Lookup lookup, Optional<AggregateRef> aggregate, Optional<String> tenant, List<EventFacts> context)
            throws SQLException {
        this.lookup = lookup;
        this.aggregate = aggregate;
        this.tenant = tenant;
        this.inbox = new InboxEvidence(
                lookup,
                tenant,
                context.stream().flatMap(event -> event.received().stream()).toList());
        Map<Optional<String>, List<EventFacts>> byChannel =
                context.stream().collect(Collectors.groupingBy(EventFacts::channel));
        for (Map.Entry<Optional<String>, List<EventFacts>> channel : byChannel.entrySet()) {
            consumersByChannel.put(channel.getKey(), consumers(channel.getKey(), channel.getValue()));
        }
    }

    private Set<String> consumers(Optional<String> channel, List<EventFacts> events) throws SQLException {
        Set<String> consumers = new TreeSet<>();
        Set<String> parking = new HashSet<>();
        for (EventFacts event : events) {
            parking.addAll(event.parkingChannels());
            for (String consumer : inbox.consumers()) {
                if (event.received()
                        .flatMap(received -> inbox.firstUse(consumer, received.id()))
                        .isPresent()) {
                    consumers.add(consumer);
                }
            }
        }
        if (channel.isEmpty()) {
            return consumers;
        }
        List<ParkingChannel> registered = lookup.registeredChannels().stream()
                .flatMap(name -> ParkingChannel.parse(name).stream())
                .toList();
        Set<String> incoming = new HashSet<>(Set.of(channel.get()));
        parking.forEach(
                name -> incoming.add(ParkingChannel.parse(name).orElseThrow().channel()));
        for (String consumer : consumers) {
            List<ParkingChannel> own = registered.stream()
                    .filter(each -> each.consumer().equals(consumer))
                    .toList();
            if (own.size() == 1) {
                incoming.add(own.get(0).channel());
            }
        }
        for (String name : lookup.registeredChannels()) {
            ParkingChannel.parse(name)
                    .filter(each -> incoming.contains(each.channel()))
                    .ifPresent(each -> parking.add(name));
        }
        for (String name : parking) {
            consumers.add(consumerOf(name));
        }
        return consumers;
    }

    /** The channel's name may have been cut to length, while the inbox has the consumer's whole name. */
    private String consumerOf(String channel) throws SQLException {
        ParkingChannel parts = ParkingChannel.parse(channel).orElseThrow();
        return lookup.consumers().stream()
                .filter(consumer -> Parking.channel(parts.channel(), consumer).equals(channel))
                .findFirst()
                .orElse(parts.consumer());
    }

    List<EventView> describe(List<EventFacts> events) throws SQLException {
        List<EventView> views = new ArrayList<>();
        for (EventFacts event : events) {
            Optional<SeenRow> own = event.own();
            views.add(new Views.Event(
                    event.id(),
                    aggregate,
                    event.channel(),
                    event.type(),
                    event.sequence().map(OptionalLong::of).orElse(OptionalLong.empty()),
                    event.occurredAt(),
                    event.state(),
                    own.map(SeenRow::info),
                    event.publishedAt(),
                    own.flatMap(SeenRow::blockedBy),
                    Optional.empty(),
                    consumers(event),
                    event.actions().stream().map(SeenAction::entry).toList()));
        }
        return List.copyOf(views);
    }

    private List<ConsumerView> consumers(EventFacts event) throws SQLException {
        Set<String> names = new TreeSet<>(consumersByChannel.getOrDefault(event.channel(), Set.of()));
        Optional<String> failed = failedConsumer(event, names);
        failed.ifPresent(names::add);
        Map<String, String> parkedFor = new HashMap<>();
        for (String channel : event.parkingChannels()) {
            parkedFor.put(channel, consumerOf(channel));
        }
        List<ConsumerView> views = new ArrayList<>();
        for (String name : names) {
            views.add(new ConsumerFacts(
                            name,
                            event,
                            finding(name, event),
                            event.copies().stream()
                                    .filter(copy -> name.equals(parkedFor.get(copy.channel())))
                                    .toList(),
                            event.actions().stream()
                                    .filter(action -> name.equals(parkedFor.get(action.channel())))
                                    .toList(),
                            failed.equals(Optional.of(name)))
                    .view(tenant.isPresent()));
        }
        return List.copyOf(views);
    }

    private Finding finding(String consumer, EventFacts event) {
        return event.received()
                .map(received -> inbox.of(consumer, received))
                .orElseGet(() -> lookup.canRead(InboxEvidence.KEYS)
                        ? new Absent()
                        : new Doubtful("The database user may not read the inbox."));
    }

    /**
     * Without parking, a local event's row has one error for all consumers. It names a method, and no table maps that to a
     * consumer's name. So the method is listed itself, unless a consumer has its class's name.
     */
    private Optional<String> failedConsumer(EventFacts event, Set<String> listed) {
        String error = event.own()
                .flatMap(row -> row.info().failure())
                .map(EventInfo.Failure::error)
                .orElse("");
        Matcher method = METHOD.matcher(error);
        Optional<String> className = method.lookingAt() ? Optional.of(method.group(1)) : Optional.empty();
        return listed.stream()
                .filter(name -> !(finding(name, event) instanceof Processed))
                .filter(name -> error.startsWith(name + ": ")
                        || className.filter(name::equalsIgnoreCase).isPresent())
                .findFirst()
                .or(() -> className.map(found -> method.group()));
    }
}
