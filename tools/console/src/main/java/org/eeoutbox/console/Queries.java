package org.eeoutbox.console;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.SlowCall;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.operations.ConsumerInfo;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.EventView;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.ParkedEvent;
import org.eeoutbox.operations.QuarantineCause;
import org.eeoutbox.operations.Timeline;
import org.jspecify.annotations.Nullable;

/** Runs queries, and joins the tables' figures with this node's. */
record Queries(Backend backend) {

    record Channels(
            Instant at,
            List<Channel> channels,
            Map<String, List<String>> consumers,
            List<String> pausedChannels,
            List<ConsumerPause> pausedConsumers,
            List<ConsumerGap> consumerGaps,
            List<String> notices,
            List<StalledConsumer> stalledConsumers,
            List<SlowCall> slowCalls,
            List<IncomingSummary> incoming,
            List<NodeSummary> nodes,
            Optional<List<StoreSummary>> stores) {}

    record Channel(
            ChannelStatus status,
            String shownState,
            String cause,
            @Nullable UUID causeEvent,
            DiagnosedOverview.@Nullable Failing failing,
            Optional<RelayStatus.Channel> node) {}

    record Causes(List<QuarantineCause> causes) {}

    record History(
            AggregateKey aggregate,
            List<Step> items,
            Optional<String> next,
            Optional<EventDetails> blocker,
            OptionalLong blockerSequence) {}

    record Step(EventInfo event, Optional<UUID> blockedBy, boolean replay) {}

    /**
     * {@code parked} and {@code stackTrace} are about the event itself; {@code copies} are the other parked events with the ID in
     * question. For a copy, {@code view} describes its original.
     */
    record Details(
            EventInfo event,
            String eventId,
            OptionalLong eventSequence,
            Optional<String> consumer,
            OptionalLong blockerSequence,
            Optional<EventDetails.Block> block,
            Optional<ParkedEvent> parked,
            List<ParkedEvent> copies,
            Optional<String> stackTrace,
            Optional<EventView> view,
            List<String> notes) {}

    record Consumers(
            List<ConsumerInfo> inbox,
            Optional<String> inboxError,
            List<Deliveries> node,
            List<SlowCall> slowCalls,
            List<Parked> parked) {}

    record Parked(String consumer, String channel, ChannelStatus status) {}

    record Deliveries(
            String name, boolean failing, boolean failedElsewhere, Optional<String> notice, Map<String, Long> counts) {}

    Record run(Query query, Parameters in) {
        return switch (query) {
            case OVERVIEW -> overview();
            case QUARANTINE -> new Causes(backend.inspection.quarantineCauses());
            case EVENTS -> stored(find(in.criteria(in.state()), in));
            case SCHEDULED -> stored(find(in.criteria(EventState.WAITING).scheduled(), in));
            case EVENT -> details(ofRow(in));
            case SEARCH -> Search.run(backend, in);
            case AGGREGATE ->
                (Record) backend.inspection.aggregate(in.aggregateOnAllChannels(), in.limit(), in.optional("cursor"));
            case TIMELINE -> timeline(in);
            case CONSUMERS -> consumers();
            case AUDIT ->
                backend.inspection.audit(in.optional("id").map(given -> in.id()), in.limit(), in.optional("cursor"));
        };
    }

    Page<ListedEvent> find(EventCriteria criteria, Parameters in) {
        Page<ListedEvent> page = backend.inspection.events(criteria, in.limit(), in.optional("cursor"));
        if (page.items().isEmpty()) {
            requireKnownChannel(in);
        }
        return page;
    }

    private static Page<EventInfo> stored(Page<ListedEvent> page) {
        return new Page<>(page.items().stream().map(ListedEvent::stored).toList(), page.next());
    }

    Finder finder() {
        return new Finder(backend.operations, backend.inspection);
    }

    /** Replaces a consumer with the ID and the channel of the row that holds the event for it. */
    Parameters ofRow(Parameters in) {
        String consumer = in.optional("consumer").orElse(null);
        if (consumer == null) {
            return in;
        }
        Parameters row = in.with("consumer", "");
        if (in.optional("id").isPresent()) {
            row = row.with(
                    "id",
                    finder().row(in.uuid(), in.required("id").strip(), consumer)
                            .id()
                            .toString());
        }
        return in.optional("channel").isEmpty()
                ? row
                : row.with("channel", finder().key(in.aggregate(), consumer).channel());
    }

    /** Tells a mistyped channel from one without matches. */
    void requireKnownChannel(Parameters in) {
        in.optional("channel").ifPresent(channel -> {
            List<String> known = backend.inspection.overview().channels().stream()
                    .map(ChannelStatus::name)
                    .toList();
            boolean parked = in.flag("includeParked") || in.optional("consumer").isPresent();
            if (known.stream()
                    .noneMatch(name -> name.equals(channel)
                            || (parked && ParkingChannel.holds(name, Optional.of(channel), Optional.empty())))) {
                throw HttpError.badRequest("Unknown channel '%.100s'. Known channels: %s.".formatted(channel, known));
            }
        });
    }

    Channels overview() {
        Map<String, RelayStatus.Channel> node = backend.relay.channels();
        // Consumers behind a broker do not hold up publishing.
        Map<String, String> busiest = new HashMap<>(backend.relay.busiestConsumers());
        busiest.keySet()
                .removeIf(name -> !node.containsKey(name) || !node.get(name).local());
        DiagnosedOverview overview = DiagnosedOverview.read(backend.inspection, busiest);
        List<String> notices = new ArrayList<>(overview.notices());
        notices.addAll(InboxOnlyAdvice.of(backend.inboxes).notices(Instant.now()));
        return new Channels(
                overview.at(),
                overview.rows().stream()
                        .map(row -> new Channel(
                                row.status(),
                                row.shownState(),
                                row.cause(),
                                row.event() == null ? null : row.event().id(),
                                row.failing(),
                                Optional.ofNullable(node.get(row.status().name()))))
                        .toList(),
                backend.inspection.consumersByChannel(),
                backend.inspection.pausedChannels(),
                backend.inspection.pausedConsumers(),
                backend.inspection.consumerGaps(),
                notices,
                backend.relay.stalledConsumers(),
                backend.relay.slowCalls(),
                backend.relay.incoming().stream().map(IncomingSummary::of).toList(),
                overview.nodes(),
                StoreSummary.all(backend.relay));
    }

    private Details details(Parameters in) {
        String text = in.required("id").strip();
        Finder.Found found = finder().event(
                        in.uuid(), in.uuid().map(UUID::toString).orElse(text), e -> HttpError.of(e).detail)
                .orElseThrow(() -> HttpError.noEvent(text));
        EventInfo event = found.details().event();
        Predicate<ParkedEvent> shown = copy -> copy.event().id().equals(event.id());
        return new Details(
                event,
                found.listed().eventId(),
                found.listed().eventSequence(),
                found.listed().consumer(),
                found.details()
                        .block()
                        .map(block -> blockerSequence(block, found.listed()))
                        .orElse(OptionalLong.empty()),
                found.details().block(),
                found.parked().stream().filter(shown).findAny(),
                found.parked().stream().filter(shown.negate()).toList(),
                found.stackTrace(),
                found.view(),
                found.notes());
    }

    /** A block among parked events has their own count, so the blocker is looked up. */
    private OptionalLong blockerSequence(EventDetails.Block block, ListedEvent shown) {
        if (shown.channel().equals(shown.stored().aggregate().channel())) {
            return OptionalLong.of(block.sequence());
        }
        return backend.operations
                .show(block.eventId())
                .map(blocker -> finder().listed(blocker.event()).eventSequence())
                .orElse(OptionalLong.empty());
    }

    private History timeline(Parameters in) {
        Timeline timeline = backend.inspection.timeline(in.aggregate(), in.limit(), in.optional("cursor"));
        if (timeline.events().items().isEmpty()) {
            requireKnownChannel(in);
        }
        Set<EventInfo> replays = new TimelineReplays(backend.inspection, in.aggregate()).on(timeline.events());
        return new History(
                in.aggregate(),
                timeline.events().items().stream()
                        .map(event -> new Step(event, timeline.blockedBy(event), replays.contains(event)))
                        .toList(),
                timeline.events().next(),
                timeline.blocker().map(event -> new EventDetails(event, timeline.block())),
                timeline.blocker()
                        .map(event -> finder().listed(event).eventSequence())
                        .orElse(OptionalLong.empty()));
    }

    private Consumers consumers() {
        List<SlowCall> slow = backend.relay.slowCalls();
        List<Parked> parked = new ArrayList<>();
        try {
            for (ChannelStatus status : backend.inspection.overview().channels()) {
                ParkingChannel.parse(status.name())
                        .ifPresent(name -> parked.add(new Parked(name.consumer(), name.channel(), status)));
            }
            Set<String> typed = backend.inspection.consumersByChannel().values().stream()
                    .flatMap(List::stream)
                    .collect(Collectors.toSet());
            return new Consumers(
                    backend.inspection.consumers(), Optional.empty(), deliveries(typed::contains), slow, parked);
        } catch (OutboxStoreException e) {
            return new Consumers(
                    List.of(), Optional.of(HttpError.of(e).detail), deliveries(name -> true), slow, parked);
        }
    }

    private List<Deliveries> deliveries(Predicate<String> typed) {
        return backend.inboxes.stream()
                .flatMap(inbox ->
                        inbox.consumers().stream().sorted().map(name -> deliveries(inbox, name, typed.test(name))))
                .toList();
    }

    /** Only a typed consumer's failed events stay in the outbox, so a later success does not show that another one is well. */
    private static Deliveries deliveries(InboxCounts inbox, String name, boolean typed) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (InboxCounts.Kind kind : InboxCounts.Kind.values()) {
            counts.put(kind.name().toLowerCase(Locale.ROOT), inbox.count(name, kind));
        }
        Optional<String> notice = InboxOnlyAdvice.of(List.of(inbox)).noticeOf(name, Instant.now());
        boolean failedElsewhere = notice.isPresent() || (!typed && inbox.count(name, InboxCounts.Kind.FAILED) > 0);
        return new Deliveries(name, inbox.isFailing(name), failedElsewhere, notice, counts);
    }
}
