package org.eeoutbox.jpa.operations.change;

import static java.util.Comparator.comparing;

import com.github.f4b6a3.uuid.UuidCreator;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.ReprocessRequest;
import org.eeoutbox.internal.payload.Utf8;
import org.eeoutbox.internal.relay.HeaderLength;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.AuditLog;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.StateTable;
import org.eeoutbox.jpa.schema.AggregateClause;
import org.eeoutbox.jpa.store.EventTable;
import org.eeoutbox.jpa.store.History;
import org.eeoutbox.jpa.store.copies.RequestRows;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory.Entry;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Outcome;
import org.jspecify.annotations.Nullable;

/** Decides whether a consumer can process an event again, and stores the {@link ReprocessRequest}. Used for one transaction. */
public final class Reprocess {

    static final String OTHER_CONSUMERS =
            "A message-driven bean gets only the inbox: its failed messages are in the broker's"
                    + " dead-letter queue, and 'outboxctl replay' sends their events again.";

    private static final int MAX_LISTED = 20;

    /** Ends the decision before anything has been written. */
    private static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        Refusal(String explanation) {
            super(explanation, null, false, false);
        }
    }

    private final Session session;
    private final Sql sql;
    private final UUID id;
    private final String name;
    private final boolean dryRun;

    private Reprocess(Session session, UUID id, String consumer, boolean dryRun) {
        this.session = session;
        this.sql = session.sql();
        this.id = id;
        this.name = consumer;
        this.dryRun = dryRun;
    }

    /** Throws for a name that no consumer can have, and no audit row could hold. */
    static void requireValidName(String consumer) {
        if (consumer.isBlank()
                || consumer.length() > DescribedConsumer.MAX_NAME
                || consumer.indexOf('\0') >= 0
                || !Utf8.canEncode(consumer)) {
            throw new OutboxOperationException("The consumer's name must have 1 to " + DescribedConsumer.MAX_NAME
                    + " valid characters that are not all blank. Give the value of its @Idempotent.");
        }
    }

    public static Outcome run(Operator operator, UUID id, String consumer, Intent intent) {
        requireValidName(consumer);
        return Audit.decide(
                operator,
                "reprocess",
                "event " + id,
                intent,
                session -> new Reprocess(session, id, consumer, intent.dryRun()).decide());
    }

    private Decision decide() throws SQLException {
        EventInfo given = session.events().anywhere(id).map(LocatedEvent::info).orElse(null);
        try {
            List<Entry> consumers = consumers();
            EventInfo source = source(given, consumers);
            return request(source, consumerOf(source, consumers), given == null ? source : given);
        } catch (Refusal refusal) {
            return Decision.rejected(
                    String.valueOf(refusal.getMessage()), given == null ? null : given.aggregate(), id);
        }
    }

    /** One for each channel that it reads. */
    private List<Entry> consumers() throws SQLException, Refusal {
        List<Entry> running = session.consumers().runningOnRelays();
        List<Entry> named =
                running.stream().filter(each -> each.name().equals(name)).toList();
        if (named.isEmpty()) {
            String others = running.stream()
                    .map(Entry::name)
                    .distinct()
                    .limit(MAX_LISTED)
                    .collect(Collectors.joining(", "));
            throw new Refusal("No relay has offered the consumer '" + name + "' in the last "
                    + Liveness.CONSUMER_VALIDITY.toMinutes() + " minutes" + (others.isEmpty() ? "" : ", only " + others)
                    + ". A relay of this release offers the typed consumers of its own channels, and all with"
                    + " on-failure=park. Check the name, that its application runs, and that roles.sql was run after"
                    + " the migration. " + OTHER_CONSUMERS);
        }
        return named;
    }

    /** The row to repeat: the last copy that the consumer has processed, which may have been repaired, or else the event. */
    private EventInfo source(@Nullable EventInfo given, List<Entry> consumers) throws SQLException, Refusal {
        if (given != null && given.state() != EventState.PUBLISHED) {
            throw new Refusal(stillThere("Event " + id, given.state() == EventState.QUARANTINED));
        }
        if (given != null && Copies.isCopy(given)) {
            return given;
        }
        List<String> channels = new ArrayList<>(session.channels());
        channels.retainAll(consumers.stream().map(Reprocess::channelOf).toList());
        List<EventInfo> copies = session.copies().published(id.toString(), channels);
        if (given == null
                && copies.stream().map(EventInfo::aggregate).distinct().count() > 1) {
            throw new Refusal("Several events with the ID " + id + " were parked. Use the ID of one copy: "
                    + Copies.list(copies) + ".");
        }
        Optional<EventInfo> source =
                copies.stream().max(comparing(EventInfo::since)).or(() -> Optional.ofNullable(given));
        if (source.isEmpty()) {
            refuseIfUndelivered(channels, id.toString(), null);
            throw gone();
        }
        return source.get();
    }

    private Refusal gone() throws SQLException {
        return new Refusal("Event " + id + " is not in the history"
                + new AuditLog(session)
                        .describeDiscard(id)
                        .orElse(". It has expired, was erased or is in another store. Of a broker's events, this"
                                + " database holds only those that it has published or parked")
                + ".");
    }

    /** A topic's incoming channel need not have the outgoing one's name. The inbox's key then shows who got the event. */
    private Entry consumerOf(EventInfo source, List<Entry> consumers) throws Refusal {
        String channel = source.aggregate().channel();
        return consumers.stream()
                .filter(each -> channel.equals(each.channel()) || channel.equals(channelOf(each)))
                .findFirst()
                .or(() -> consumers.stream()
                        .filter(only -> consumers.size() == 1 && only.idempotent() && !Copies.isCopy(source))
                        .findFirst())
                .orElseThrow(() -> new Refusal("Event " + id + " is on the channel '" + channel
                        + "', and the consumer '" + name + "' reads "
                        + consumers.stream().map(Entry::channel).toList() + "."));
    }

    /** The locks keep other requests and erasures away, so the row is read again under them. */
    private Decision request(EventInfo source, Entry consumer, EventInfo given) throws SQLException, Refusal {
        String channel = channelOf(consumer);
        if (!Copies.isCopy(source)) {
            session.lockAgainstOperators(source.aggregate().channel());
        }
        session.lockAgainstOperators(consumer.channel());
        session.lockAgainstOperators(channel);
        Optional<OutboxEvent> found = History.find(sql, source.id(), source.since());
        if (found.isEmpty()) {
            throw session.events().anywhere(source.id()).isEmpty()
                    ? gone()
                    : new Refusal("The history's row of event " + source.id() + " is damaged or from a newer release.");
        }
        OutboxEvent row = found.get();
        UUID request = UuidCreator.getTimeOrderedEpoch();
        Map<String, String> stored = row.message().headers();
        Map<String, String> headers = Copies.isCopy(source)
                ? ReprocessRequest.ofCopy(request, stored)
                : ReprocessRequest.ofEvent(request, row);
        String original = headers.get(ParkingChannel.ORIGINAL_ID);
        if (original == null) {
            refuseIfRequested(channel, source.aggregate());
        } else {
            refuseIfUndelivered(List.of(channel), original, Copies.isCopy(given) ? source.aggregate() : null);
        }
        requireProcessed(consumer, source, stored);
        requireRoom(headers);
        RequestRows rows = new RequestRows(sql, channel);
        rows.register(consumer.channel());
        rows.insert(request, row, headers, ReprocessRequest.FORMAT);
        AggregateKey aggregate = new AggregateKey(
                channel, source.aggregate().type(), source.aggregate().id());
        return new Decision(true, explanation(consumer, source, request), aggregate, request)
                .withOrigin(Audit.originId(headers, aggregate));
    }

    private void refuseIfUndelivered(List<String> channels, String original, @Nullable AggregateKey aggregate)
            throws SQLException, Refusal {
        for (String channel : channels) {
            refuseIfAny(channel, aggregate, Copies.of(original));
        }
    }

    /** Requests for records without an id cannot be told apart, so their aggregate has one at a time. */
    private void refuseIfRequested(String channel, AggregateKey aggregate) throws SQLException, Refusal {
        refuseIfAny(
                channel, aggregate, Fragment.of("headers LIKE ? ESCAPE '!'", "%\"" + ReprocessRequest.HEADER + "\":%"));
    }

    /**
     * Refuses the request if a matching copy is pending, waiting or quarantined. The three tables are read in one statement, since
     * separate queries could overlook a row that a relay moves between them.
     */
    private void refuseIfAny(String channel, @Nullable AggregateKey aggregate, Fragment copies)
            throws SQLException, Refusal {
        Fragment condition = Fragment.of("channel = ?", channel)
                .and(copies)
                .and(aggregate == null ? Fragment.EMPTY : AggregateClause.of(aggregate.type(), aggregate.id()));
        List<Fragment> selects = new ArrayList<>();
        for (StateTable table : StateTable.LIVE) {
            int quarantined = table == StateTable.QUARANTINED ? 1 : 0;
            selects.add(Fragment.of("SELECT " + quarantined + " AS quarantined, CASE WHEN " + EventTable.IS_REQUEST
                            + " THEN 1 ELSE 0 END AS request FROM " + table.tableName())
                    .where(condition));
        }
        Sql.Mapper<String> mapper = row -> stillThere(
                (row.getInt("request") == 1 ? "The earlier request to reprocess event " : "Event ") + id
                        + " for the consumer '" + name + "'",
                row.getInt("quarantined") == 1);
        Optional<String> obstacle = sql.first(mapper, Fragment.join(" UNION ALL ", selects));
        if (obstacle.isPresent()) {
            throw new Refusal(obstacle.get());
        }
    }

    private static String stillThere(String what, boolean quarantined) {
        return quarantined
                ? what + " is quarantined. Retry or discard it."
                : what + " is still to be delivered. Wait for that, or discard it.";
    }

    /**
     * Otherwise the consumer may not take the event's type, or a broker may be about to deliver it. A copy that an operator has
     * discarded counts too, since nothing else brings that event back under {@code order=reject}.
     */
    private void requireProcessed(Entry consumer, EventInfo source, Map<String, String> headers)
            throws SQLException, Refusal {
        if (Copies.isCopy(source)) {
            if (!headers.containsKey(ParkingChannel.METHOD) && !ReprocessRequest.isMarked(headers)) {
                throw new Refusal("The consumer '" + name + "' did not take event " + id + " of type " + source.type()
                        + ". Its copy only kept the aggregate's order.");
            }
        } else if (consumer.idempotent()
                && !sql.exists("SELECT 1 FROM outbox_inbox WHERE consumer = ? AND event_id = ?", name, id.toString())
                && !wasDiscarded(consumer)) {
            throw new Refusal("The inbox has no key of event " + id + " for the consumer '" + name + "'. It does not"
                    + " take the type " + source.type()
                    + ", or has not processed the event yet, or the key has expired."
                    + " Without the key, it would not ignore a replay.");
        }
    }

    private boolean wasDiscarded(Entry consumer) throws SQLException {
        return new AuditLog(session)
                .lastDiscard(Fragment.of("origin_id = ? AND channel = ?", id.toString(), channelOf(consumer)))
                .isPresent();
    }

    private void requireRoom(Map<String, String> headers) throws Refusal {
        if (!HeaderLength.fits(headers)) {
            throw new Refusal("The headers of event " + id + " leave no room for those of a request. The limit is "
                    + OutboxMessage.MAX_HEADERS + " characters.");
        }
    }

    private String explanation(Entry consumer, EventInfo source, UUID request) throws SQLException {
        return "The consumer '" + name + "' will process event " + id + " again " + session.soon(channelOf(consumer))
                + ", so its effect will happen again, possibly after that of later events."
                + (consumer.idempotent() ? "" : " It is not @Idempotent, so a crash can repeat the call.")
                + (source.id().equals(id) ? "" : " It gets the content that was last parked for it, with any repairs.")
                + (!Copies.isCopy(source) && wasDiscarded(consumer)
                        ? " It gets the event as it was published, without the repairs of its discarded copy."
                        : "")
                + (dryRun ? "" : " The request is event " + request + " and can be discarded until it runs.");
    }

    private static String channelOf(Entry consumer) {
        return Parking.channel(consumer.channel(), consumer.name());
    }
}
