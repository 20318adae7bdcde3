package org.eeoutbox.console;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.RelayStatus;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.ConsumerInfo;
import org.eeoutbox.operations.EventDetails;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventPage;
import org.eeoutbox.operations.Overview;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.QuarantineCause;
import org.eeoutbox.operations.Timeline;
import org.eeoutbox.spi.InboxCounts;

/** Runs queries, and joins the tables' figures with this node's. */
record Queries(Backend backend) {

    record Channels(Instant at, List<Channel> channels) {}

    record Channel(ChannelStatus status, Optional<RelayStatus.Channel> node) {}

    record Causes(List<QuarantineCause> causes) {}

    record History(AggregateKey aggregate, List<Step> items, Optional<String> next, Optional<EventDetails> blocker) {}

    record Step(EventInfo event, Optional<UUID> blockedBy) {}

    record Consumers(List<ConsumerInfo> inbox, Optional<String> inboxError, List<Deliveries> node) {}

    record Deliveries(String name, boolean failing, Map<String, Long> counts) {}

    Record run(Query query, Parameters in) {
        return switch (query) {
            case OVERVIEW -> overview();
            case QUARANTINE -> new Causes(backend.inspection.quarantineCauses());
            case EVENTS -> {
                EventPage page = backend.operations.find(in.criteria(in.state()), in.limit(), in.optional("cursor"));
                if (page.events().isEmpty()) {
                    requireKnownChannel(in);
                }
                yield new Page<>(page.events(), page.next());
            }
            case EVENT -> backend.operations.show(in.id()).orElseThrow(() -> HttpError.noEvent(in.id()));
            case TIMELINE -> timeline(in);
            case CONSUMERS -> consumers();
            case AUDIT ->
                backend.inspection.audit(in.optional("id").map(given -> in.id()), in.limit(), in.optional("cursor"));
        };
    }

    /** Tells a mistyped channel from one without matches. */
    void requireKnownChannel(Parameters in) {
        in.optional("channel").ifPresent(channel -> {
            List<String> known = backend.inspection.overview().channels().stream()
                    .map(ChannelStatus::name)
                    .toList();
            if (!known.contains(channel)) {
                throw HttpError.badRequest("Unknown channel '%.100s'. Known channels: %s.".formatted(channel, known));
            }
        });
    }

    private Channels overview() {
        Overview overview = backend.inspection.overview();
        Map<String, RelayStatus.Channel> node = backend.relay.channels();
        return new Channels(
                overview.at(),
                overview.channels().stream()
                        .map(status -> new Channel(status, Optional.ofNullable(node.get(status.name()))))
                        .toList());
    }

    private History timeline(Parameters in) {
        Timeline timeline = backend.inspection.timeline(in.aggregate(), in.limit(), in.optional("cursor"));
        if (timeline.events().items().isEmpty()) {
            requireKnownChannel(in);
        }
        return new History(
                in.aggregate(),
                timeline.events().items().stream()
                        .map(event -> new Step(event, timeline.blockedBy(event)))
                        .toList(),
                timeline.events().next(),
                timeline.blocker().map(event -> new EventDetails(event, timeline.block())));
    }

    private Consumers consumers() {
        List<Deliveries> node = backend.inboxes.stream()
                .flatMap(inbox -> inbox.consumers().stream().sorted().map(name -> deliveries(inbox, name)))
                .toList();
        try {
            return new Consumers(backend.inspection.consumers(), Optional.empty(), node);
        } catch (OutboxStoreException e) {
            return new Consumers(List.of(), Optional.of(HttpError.of(e).detail), node);
        }
    }

    private static Deliveries deliveries(InboxCounts inbox, String name) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (InboxCounts.Kind kind : InboxCounts.Kind.values()) {
            counts.put(kind.name().toLowerCase(Locale.ROOT), inbox.count(name, kind));
        }
        return new Deliveries(name, inbox.isFailing(name), counts);
    }
}
