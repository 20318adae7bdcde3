package org.eeoutbox.relay.delivery.presence;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.internal.consumer.MissedEvents;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.payload.Subtypes;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.NodeDirectory.TypeUse;
import org.eeoutbox.relay.consumer.ConsumerChannel;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.consumer.OwnTopic;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.route.Route;
import org.jspecify.annotations.Nullable;

/**
 * Decides who is owed a copy of an event that a stopped release has left on the application's own topic. Thread-safe.
 *
 * <p>An unknown type alone is no reason to keep an event: another node may have appended it for other services. So only
 * the consumers that took its type when it was fired, or later, get a copy, unless their inbox has it, as in a replay.
 */
public final class OtherReleases {

    private static final Duration CACHED = Duration.ofSeconds(1);

    /** Allows for the clock of the node that has fired an event, and for events that it fired while it was stopping. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private final ConsumerChannel channel;
    private final List<DescribedConsumer> own;
    private final Cache<List<TypeUse>> uses;
    private final Cache<List<DescribedConsumer>> described;
    private final LogLimiter limiter;

    OtherReleases(
            ConsumerChannel channel,
            List<DescribedConsumer> own,
            Supplier<NodeDirectory> directory,
            LogLimiter limiter) {
        this.channel = channel;
        this.own = own;
        this.uses = new Cache<>(() -> directory.get().typeUses(channel.name()));
        this.described = new Cache<>(() -> directory.get().everDescribed(channel.name()));
        this.limiter = limiter;
    }

    /** Adds to the copies for the running nodes. Reads the database only for an event that this release does not know. */
    public ChannelNodes.Owed addTo(ChannelNodes.Owed running, Route route) {
        EventMetadata metadata = route.event().metadata();
        if (own.isEmpty() || !channel.ownTopic().isUnknown(metadata)) {
            return running;
        }
        List<DescribedConsumer> toProcess = new ArrayList<>(running.toProcess());
        try {
            for (TypeUse use : uses.get()) {
                if (covers(use, metadata)
                        && !running.isTakenBy(use.consumer())
                        && !readsHere(use.consumer(), metadata)
                        && !(route.admitted() && channel.hasProcessed(use.consumer(), metadata, route.scope()))) {
                    decide(use.consumer(), metadata).ifPresent(toProcess::add);
                }
            }
        } catch (OutboxStoreException e) {
            if (channel.ownTopic().keeps()) {
                throw e;
            }
            return running; // A mere warning must not make the delivery depend on the database.
        }
        List<DescribedConsumer> toKeepSequence = running.toKeepSequence().stream()
                .filter(each -> named(each.name(), toProcess).isEmpty())
                .toList();
        return new ChannelNodes.Owed(toProcess, toKeepSequence, running.satisfied());
    }

    /** Whether another release of a consumer has had a method for an event since the given time. Reads the database. */
    public boolean hadMethod(TypedConsumer consumer, EventMetadata event, Instant since) {
        String type = event.type();
        boolean tookType = uses.get().stream()
                .anyMatch(use -> use.consumer().equals(consumer.name())
                        && (use.type().equals(type) || use.type().equals(MissedEvents.ANY_TYPE))
                        && since.isBefore(use.until().plus(TOLERANCE)));
        // If this release takes other subtypes of that type, only the descriptions show who has taken this one.
        boolean takesType = consumer.types().map(types -> types.contains(type)).orElse(true);
        return tookType
                && (!takesType
                        || named(consumer.name(), described.get()).stream()
                                .anyMatch(each -> each.takes(type, Subtypes.of(event))));
    }

    private static boolean covers(TypeUse use, EventMetadata event) {
        try {
            return use.type().equals(event.type())
                    && Instant.parse(event.attribute("time").orElse(""))
                            .isBefore(use.until().plus(TOLERANCE));
        } catch (DateTimeParseException notFromAnOutbox) {
            return false;
        }
    }

    private boolean readsHere(String consumer, EventMetadata event) {
        return channel.consumers().stream()
                .anyMatch(each -> each.name().equals(consumer) && OwnTopic.canRead(each, event));
    }

    /** Returns the consumer if it gets a copy. Logs that, or that it misses the event. */
    private Optional<DescribedConsumer> decide(String consumer, EventMetadata event) {
        Optional<DescribedConsumer> taker = named(consumer, own).stream().findFirst();
        if (taker.isEmpty()) {
            List<DescribedConsumer> versions = named(consumer, described.get());
            taker = versions.stream()
                    .filter(each -> each.source().competesWith(own.get(0).source()))
                    .filter(each -> each.takes(event.type(), Subtypes.of(event)))
                    .findFirst();
            if (taker.isEmpty() && !versions.isEmpty()) {
                return taker; // It reads the topic in its own group, or takes only other subtypes.
            }
        }
        taker = taker.filter(each -> channel.ownTopic().keeps() && each.source().sharesCopies());
        ConsumerLog message = taker.isPresent() ? ConsumerLog.KEPT_FOR_RELEASE : ConsumerLog.SKIPPED_FOR_RELEASE;
        message.limited(
                limiter,
                consumer,
                null,
                channel.settings().names().of(event),
                channel.name(),
                consumer,
                OwnTopic.describe(event));
        return taker;
    }

    private static List<DescribedConsumer> named(String name, List<DescribedConsumer> consumers) {
        return consumers.stream().filter(each -> each.name().equals(name)).toList();
    }

    /** Limits a query's rate, since a node may see a steady flow of messages that other nodes append. */
    private static final class Cache<T> {
        private final Supplier<T> query;
        private @Nullable T value;
        private long readAt;

        Cache(Supplier<T> query) {
            this.query = query;
        }

        synchronized T get() {
            long now = System.nanoTime();
            if (value == null || now - readAt >= CACHED.toNanos()) {
                value = query.get();
                readAt = now;
            }
            return value;
        }
    }
}
