package org.eeoutbox.jpa.operations.audit;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.jpa.operations.tables.Copies;
import org.eeoutbox.jpa.operations.tables.EventIds;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.Texts;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Outcome;
import org.jspecify.annotations.Nullable;

/** Writes an audit entry in the transaction of the operation that it records. */
public final class Audit {

    private Audit() {}

    /** Decides about an event or an aggregate in one transaction, and records the decision. */
    public static Outcome decide(
            Operator operator, String action, String subject, Intent intent, Session.Work<Decision> work) {
        return operator.run(action + " " + subject, intent.dryRun(), session -> {
            Decision decision = work.in(session);
            writeWithOrigin(session, action, intent, decision);
            return new Outcome(decision.done(), decision.explanation());
        });
    }

    /** Adds the original's id to a decision about a copy. A discard brings that id along, since its copy is gone. */
    public static void writeWithOrigin(Session session, String action, Intent intent, Decision decision)
            throws SQLException {
        AggregateKey aggregate = decision.aggregate();
        UUID id = decision.eventId();
        Optional<String> origin = decision.originId();
        if (origin.isEmpty() && aggregate != null && id != null) {
            origin = originId(session, aggregate, id);
        }
        write(session, action, intent, decision.withOrigin(origin));
    }

    public static void write(Session session, String action, Intent intent, Decision decision) throws SQLException {
        writeAll(session, action, intent, List.of(decision));
    }

    /** Writes one entry for each decision, in their order. A decision about a copy must bring its original's id along. */
    public static void writeAll(Session session, String action, Intent intent, List<Decision> decisions)
            throws SQLException {
        AuditInsert insert = new AuditInsert(session, action, intent);
        decisions.forEach(decision -> insert.add(columns(decision), decision.done()));
        insert.execute();
    }

    private static Map<String, @Nullable Object> columns(Decision decision) {
        Map<String, @Nullable Object> columns = new LinkedHashMap<>();
        AggregateKey aggregate = decision.aggregate();
        if (aggregate != null) {
            columns.put("channel", aggregate.channel());
            columns.put("aggregatetype", aggregate.type());
            columns.put("aggregateid", aggregate.id());
        }
        columns.put("event_id", decision.eventId());
        columns.put("detail", ReleasedSentences.detail(decision.done(), decision.detail()));
        decision.skipped().ifPresent(copy -> copy.addTo(columns));
        if (decision.originId().isPresent()) {
            columns.put("origin_id", decision.originId().get());
        }
        if (decision.discarded().isPresent()) {
            EventInfo event = decision.discarded().get();
            columns.put("event_type", event.type());
            ownSequence(event).ifPresent(sequence -> columns.put("event_sequence", sequence));
        }
        return columns;
    }

    /** Records a pause or a resume. Only one that was rejected has a detail. */
    public static void write(Session session, String action, Intent intent, String channel, Outcome outcome)
            throws SQLException {
        Map<String, @Nullable Object> columns = new LinkedHashMap<>(Map.of("channel", channel));
        columns.put(
                "detail", outcome.done() ? null : ReleasedSentences.detail(/* done= */ false, outcome.explanation()));
        AuditInsert insert = new AuditInsert(session, action, intent);
        insert.add(columns, outcome.done());
        insert.execute();
    }

    /** A copy's sequence counts its consumer's parked events, and would be mistaken for the original's. */
    static OptionalLong ownSequence(EventInfo event) {
        return Copies.isCopy(event) ? OptionalLong.empty() : event.sequence();
    }

    /** What the audit records as the id of the event that a copy was made of. Empty for any other event. */
    static Optional<String> originId(Session session, AggregateKey aggregate, UUID copy) throws SQLException {
        return Copies.isCopy(aggregate.channel())
                ? originId(session.events().headers(copy), aggregate)
                : Optional.empty();
    }

    /** Another producer's id may contain the aggregate's, which an erasure would not remove from there. */
    public static Optional<String> originId(Map<String, String> headers, AggregateKey aggregate) {
        String plain = QualifiedId.parse(aggregate.id()).plain().toLowerCase(Locale.ROOT);
        return Optional.ofNullable(headers.get(ParkingChannel.ORIGINAL_ID))
                .filter(id -> id.length() <= ReceivedEvent.MAX_ID && id.indexOf('\0') < 0)
                .filter(id -> EventIds.parse(id).isPresent()
                        ? !id.equalsIgnoreCase(plain)
                        : !id.toLowerCase(Locale.ROOT).contains(plain));
    }

    /** The operator's name as a column can hold it. The container puts no limit on a caller's name. */
    public static String actor(Session session) throws SQLException {
        return Texts.storable(session.sql(), session.actor(), AuditInsert.MAX_NAME);
    }

    /** A reason or a detail as a column can hold it. */
    public static String text(Session session, String text) throws SQLException {
        return Texts.storable(session.sql(), text, Integer.MAX_VALUE);
    }
}
