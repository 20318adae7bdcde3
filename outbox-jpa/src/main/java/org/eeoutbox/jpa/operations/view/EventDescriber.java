package org.eeoutbox.jpa.operations.view;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.operations.audit.AuditRecord;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.tables.LinkedRow;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.operations.view.InboxEvidence.Absent;
import org.eeoutbox.jpa.operations.view.InboxEvidence.Doubtful;
import org.eeoutbox.jpa.operations.view.InboxEvidence.Finding;
import org.eeoutbox.jpa.operations.view.InboxEvidence.Processed;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.ConsumerView;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;

/**
 * Turns the facts about an aggregate's events into views, and decides which consumers each one lists.
 *
 * <p>A broker's incoming channel need not have the outgoing one's name. So besides the {@link Subscriptions} of that name, a
 * channel has the consumers with a key or a copy of any of these events from it, and those of the channels with such a copy.
 */
final class EventDescriber {

    private static final int MAX_STACK_TRACES = 200;

    private final EventLookup lookup;
    private final Optional<AggregateRef> aggregate;
    private final Optional<String> tenant;
    private final InboxEvidence inbox;
    private final Subscriptions subscriptions;
    private final Map<Optional<String>, Set<String>> consumersByChannel = new HashMap<>();
    private final Map<Optional<String>, Set<String>> incomingByChannel = new HashMap<>();
    private final Map<UUID, String> stackTraces = new HashMap<>();

    EventDescriber(EventLookup lookup, AggregateRef aggregate, List<EventFacts> context) throws SQLException {
        this(lookup, Optional.of(aggregate), aggregate.tenant(), context);
    }

    /** Reads the inbox, which must come after the rows: a copy leaves its table only once its key is committed. */
    EventDescriber(
            EventLookup lookup, Optional<AggregateRef> aggregate, Optional<String> tenant, List<EventFacts> context)
            throws SQLException {
        this.lookup = lookup;
        this.aggregate = aggregate;
        this.tenant = tenant;
        List<ReceivedEvent> keyed = new ArrayList<>();
        for (EventFacts event : context) {
            event.received().ifPresent(keyed::add);
            event.requests().forEach(request -> keyed.add(keyOf(request)));
        }
        this.inbox = new InboxEvidence(lookup, tenant, keyed);
        this.subscriptions = new Subscriptions(lookup);
        Map<Optional<String>, List<EventFacts>> byChannel =
                context.stream().collect(Collectors.groupingBy(EventFacts::channel));
        for (Map.Entry<Optional<String>, List<EventFacts>> channel : byChannel.entrySet()) {
            findConsumers(channel.getKey(), channel.getValue());
        }
    }

    private static ReceivedEvent keyOf(UUID request) {
        return ReceivedEvent.of(ReprocessRequest.inboxKey(request));
    }

    private void findConsumers(Optional<String> firedOn, List<EventFacts> events) throws SQLException {
        Set<String> consumers = new TreeSet<>();
        Set<String> incoming = new HashSet<>();
        for (EventFacts event : events) {
            event.channel().ifPresent(incoming::add);
            for (String channel : event.parkingChannels()) {
                incoming.add(ParkingChannel.parse(channel).orElseThrow().channel());
                consumers.add(subscriptions.consumerOf(channel));
            }
            event.received()
                    .ifPresent(received ->
                            consumers.addAll(inbox.firstUses(received.id()).keySet()));
        }
        Instant oldest = events.stream()
                .map(EventFacts::time)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        consumers.addAll(subscriptions.of(incoming, oldest));
        consumersByChannel.put(firedOn, consumers);
        incomingByChannel.put(firedOn, incoming);
    }

    List<EventView> describe(List<EventFacts> events) throws SQLException {
        readStackTraces(events);
        List<EventView> views = new ArrayList<>();
        for (EventFacts event : events) {
            Optional<LinkedRow> own = event.own();
            views.add(new Views.Event(
                    event.id(),
                    aggregate,
                    event.channel(),
                    event.type(),
                    event.sequence().map(OptionalLong::of).orElse(OptionalLong.empty()),
                    event.occurredAt(),
                    event.state(),
                    own.map(LinkedRow::info),
                    event.publishedAt(),
                    own.flatMap(LinkedRow::blockedBy),
                    own.filter(row -> row.info().hasFailed()).map(row -> stackTraces.get(row.id())),
                    consumers(event),
                    event.actions().stream().map(AuditRecord::entry).toList()));
        }
        return List.copyOf(views);
    }

    /** Counts events by consumer and state. Those without a consumer come last, by their own state. */
    List<AggregateView.Summary> summarize(List<EventFacts> events) throws SQLException {
        Map<String, AggregateView.Summary> byConsumer = new TreeMap<>();
        AggregateView.Summary others = emptySummary(Optional.empty());
        for (EventFacts event : events) {
            List<ConsumerView> consumers = consumers(event);
            if (consumers.isEmpty()) {
                count(others.states(), event.state());
            }
            for (ConsumerView consumer : consumers) {
                var summary = byConsumer.computeIfAbsent(consumer.name(), name -> emptySummary(Optional.of(name)));
                count(summary.states(), consumer.state());
                consumer.reprocessing().ifPresent(request -> count(summary.reprocessing(), request.state()));
            }
        }
        return Stream.concat(byConsumer.values().stream(), Stream.of(others))
                .filter(summary -> !summary.states().isEmpty())
                .toList();
    }

    private static AggregateView.Summary emptySummary(Optional<String> consumer) {
        return new AggregateView.Summary(consumer, new TreeMap<>(), new TreeMap<>());
    }

    private static void count(Map<String, Integer> counts, Enum<?> state) {
        counts.merge(state.name().toLowerCase(Locale.ROOT), 1, Integer::sum);
    }

    /** Apart from the rows, since a stack trace is long, and most rows that were read may not be shown. */
    private void readStackTraces(List<EventFacts> events) throws SQLException {
        List<EventInfo> failed = events.stream()
                .flatMap(event -> Stream.concat(event.ownRows().stream(), event.copies().stream()))
                .map(LinkedRow::info)
                .filter(EventInfo::hasFailed)
                .toList();
        if (failed.isEmpty()) {
            return;
        }
        if (failed.size() > MAX_STACK_TRACES) {
            lookup.note("Only the newest " + MAX_STACK_TRACES + " failures have their stack traces here.");
        }
        Map<EventState, List<UUID>> byState = failed.stream()
                .limit(MAX_STACK_TRACES)
                .collect(Collectors.groupingBy(
                        EventInfo::state, Collectors.mapping(EventInfo::id, Collectors.toList())));
        for (Map.Entry<EventState, List<UUID>> ids : byState.entrySet()) {
            String table = StateTable.of(ids.getKey()).tableName();
            lookup.list(
                            table,
                            row -> Map.entry(lookup.sql().uuid(row, "id"), row.getString("stack_trace")),
                            Fragment.of("SELECT id, stack_trace FROM " + table + " WHERE stack_trace IS NOT NULL")
                                    .and(Fragment.in("id", ids.getValue())))
                    .forEach(trace -> stackTraces.put(trace.getKey(), trace.getValue()));
        }
    }

    private List<ConsumerView> consumers(EventFacts event) throws SQLException {
        Set<String> names = new TreeSet<>(consumersByChannel.getOrDefault(event.channel(), Set.of()));
        Optional<String> failed = failedConsumer(event, names);
        failed.ifPresent(names::add);
        Map<String, String> parkedFor = new HashMap<>();
        for (String channel : event.parkingChannels()) {
            parkedFor.put(channel, subscriptions.consumerOf(channel));
        }
        List<ConsumerView> views = new ArrayList<>();
        for (String name : names) {
            ConsumerEvidence.Traces traces = traces(event, name, parkedFor);
            ConsumerEvidence facts = new ConsumerEvidence(
                    name,
                    event,
                    failed.equals(Optional.of(name)),
                    tenant.isPresent(),
                    parkedFor.containsValue(name) || subscriptions.mayBeTyped(name),
                    stackTraces);
            Optional<ConsumerView> reprocessing = event.requests().stream()
                    .filter(request -> !traces.only(request::equals).isEmpty())
                    .findFirst()
                    .map(request ->
                            facts.ofRequest(finding(name, Optional.of(keyOf(request))), traces.only(request::equals)));
            ConsumerView view = facts.view(finding(name, event.received()), traces, reprocessing);
            boolean involved = view.state() == ConsumerView.State.PROCESSED
                    || facts.named()
                    || traces.undelivered().isPresent()
                    || !traces.actions().isEmpty();
            if (involved || !ignores(name, event)) {
                views.add(view);
            }
        }
        return List.copyOf(views);
    }

    /** {@code parkedFor} has the consumer of each channel on which the event has or had a copy. */
    private static ConsumerEvidence.Traces traces(EventFacts event, String consumer, Map<String, String> parkedFor) {
        if (!parkedFor.containsValue(consumer)) {
            return ConsumerEvidence.Traces.NONE;
        }
        return new ConsumerEvidence.Traces(
                event.copies().stream()
                        .filter(copy -> consumer.equals(parkedFor.get(copy.channel())))
                        .toList(),
                event.actions().stream()
                        .filter(action -> consumer.equals(parkedFor.get(action.channel())))
                        .toList());
    }

    private boolean ignores(String consumer, EventFacts event) {
        Set<String> incoming = incomingByChannel.getOrDefault(event.channel(), Set.of());
        return event.type()
                .filter(type -> subscriptions.ignores(consumer, incoming, type))
                .isPresent();
    }

    private Finding finding(String consumer, Optional<ReceivedEvent> event) {
        Finding finding = event.map(received -> inbox.of(consumer, received))
                .orElseGet(() -> new Doubtful("The event's ID is not known, so the inbox cannot show it."));
        return finding instanceof Absent && subscriptions.lacksInbox(consumer)
                ? new Doubtful("The consumer is not @Idempotent, so nothing records its calls.")
                : finding;
    }

    /**
     * Without parking, a local event's row has one error for all consumers. A row without that consumer's name has only its
     * method, in the error. So the method is listed itself, unless only one consumer can be meant, or only one has its class's name.
     */
    private Optional<String> failedConsumer(EventFacts event, Set<String> listed) {
        Optional<String> recorded = event.own().flatMap(LinkedRow::failedConsumer);
        if (recorded.isPresent()) {
            return recorded;
        }
        String error = event.own()
                .flatMap(row -> row.info().failure())
                .map(EventInfo.Failure::error)
                .orElse("");
        if (error.isEmpty()) {
            return Optional.empty();
        }
        ReleasedSentences.FailedMethod method =
                ReleasedSentences.failedMethod(error).orElse(null);
        if (method == null) {
            return listed.stream()
                    .filter(name -> ReleasedSentences.names(error, name))
                    .findFirst();
        }
        List<String> candidates = listed.stream()
                .filter(name -> !(finding(name, event.received()) instanceof Processed))
                .toList();
        if (candidates.size() > 1 || !subscriptions.areComplete(event.channel().orElseThrow())) {
            candidates = candidates.stream()
                    .filter(method.className()::equalsIgnoreCase)
                    .toList();
        }
        return Optional.of(candidates.size() == 1 ? candidates.get(0) : method.name());
    }
}
