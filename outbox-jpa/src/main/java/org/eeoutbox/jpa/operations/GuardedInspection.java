package org.eeoutbox.jpa.operations;

import static org.eeoutbox.jpa.operations.Access.Role.OPERATOR;
import static org.eeoutbox.jpa.operations.Access.Role.VIEWER;

import jakarta.enterprise.context.ApplicationScoped;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.operations.EffectNotes;
import org.eeoutbox.internal.operations.PrivilegeReport;
import org.eeoutbox.internal.operations.SubmittedForm;
import org.eeoutbox.jpa.dialect.Diagnostics;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.dialect.RoleAudit;
import org.eeoutbox.jpa.dialect.RolePrivilege;
import org.eeoutbox.jpa.jdbc.Names;
import org.eeoutbox.jpa.operations.Access.Subject;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.audit.AuditLog;
import org.eeoutbox.jpa.operations.audit.Decision;
import org.eeoutbox.jpa.operations.change.ChannelConsumers;
import org.eeoutbox.jpa.operations.change.Replay;
import org.eeoutbox.jpa.operations.tables.Cursor;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.LocatedEvent;
import org.eeoutbox.jpa.operations.tables.Paging;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.operations.tables.TenantRows;
import org.eeoutbox.jpa.operations.view.AggregateQuery;
import org.eeoutbox.jpa.operations.view.EffectQuery;
import org.eeoutbox.jpa.operations.view.EventSearch;
import org.eeoutbox.jpa.operations.view.IdSearch;
import org.eeoutbox.jpa.operations.view.OverviewQuery;
import org.eeoutbox.jpa.operations.view.Summaries;
import org.eeoutbox.jpa.operations.view.TimelineQuery;
import org.eeoutbox.jpa.operations.view.Views;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.rollout.RolloutTable;
import org.eeoutbox.operations.AffectedConsumers;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerGap;
import org.eeoutbox.operations.ConsumerInfo;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Overview;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.QuarantineCause;
import org.eeoutbox.operations.SearchResult;
import org.eeoutbox.operations.Timeline;
import org.jspecify.annotations.NullMarked;

/** The read-only views, built like {@link GuardedOperations}. */
@NullMarked
@ApplicationScoped
public class GuardedInspection extends Guarded
        implements OutboxInspection,
                PrivilegeReport,
                EffectNotes,
                DiagnosedOverview.Source,
                SubmittedForm.AuditEntries {

    /** For CDI. */
    protected GuardedInspection() {
        super(Optional.empty());
    }

    GuardedInspection(Access access) {
        super(Optional.of(access));
    }

    @Override
    public List<String> stores() {
        return storeNames();
    }

    @Override
    public OutboxInspection store(String name) {
        return new GuardedInspection(accessTo(name));
    }

    @Override
    public Overview overview() {
        return diagnose(Map.of()).toOverview();
    }

    @Override
    public DiagnosedOverview diagnose(Map<String, String> busiest) {
        return read(
                VIEWER,
                "read the overview",
                session -> new OverviewQuery(
                                session.sql(),
                                session.sql().now(),
                                session.stoppedChannels(),
                                session.consumers().subscriptions(),
                                session.consumers().reports())
                        .read(busiest));
    }

    @Override
    public Optional<String> missingPrivileges(String role) {
        return view(
                Subject.NONE,
                operator -> operator.run(
                        "check the privileges",
                        session -> missingPrivileges(session, operator.schema().names(), role)));
    }

    private static Optional<String> missingPrivileges(Session session, Names names, String role) throws SQLException {
        Dialect dialect = session.dialect();
        Optional<RoleAudit> found = RoleAudit.of(session.sql(), new Scripts(dialect, names), Diagnostics.of(dialect));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        RoleAudit audit = found.get();
        List<RolePrivilege> missing = audit.missingInSession(role);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The application's database user lacks " + audit.summarize(missing) + ". " + audit.fix(role));
    }

    @Override
    public List<String> pausedChannels() {
        String paused = "SELECT channel FROM outbox_channel WHERE paused_since IS NOT NULL ORDER BY channel";
        return read(VIEWER, "list the paused channels", session -> session.sql().list(row -> row.getString(1), paused));
    }

    @Override
    public List<ConsumerPause> pausedConsumers() {
        return read(
                        VIEWER,
                        "list the paused consumers",
                        session -> session.consumers().subscriptions())
                .stream()
                .flatMap(row -> row.pause().stream())
                .toList();
    }

    @Override
    public List<ConsumerGap> consumerGaps() {
        return read(VIEWER, "list what consumers have missed", session -> new RolloutTable(session.sql()).gaps());
    }

    @Override
    public Map<String, List<String>> consumersByChannel() {
        return view(Subject.NONE, Summaries::consumersByChannel);
    }

    @Override
    public List<AffectedConsumers> affectedConsumers(EventCriteria criteria) {
        return view(Subject.of(criteria), operator -> {
            ChannelConsumers consumers = operator.run("list the registered consumers", ChannelConsumers::read);
            return EventQuery.of(criteria).channels(operator).stream()
                    .map(consumers::of)
                    .toList();
        });
    }

    @Override
    public List<String> beforeSending(EventCriteria criteria) {
        return view(Subject.of(criteria), operator -> {
            EffectQuery effects = new EffectQuery(operator);
            return criteria.state() == EventState.PUBLISHED
                    ? effects.ofReplay(Replay.selection(operator, criteria))
                    : effects.ofRetry(criteria);
        });
    }

    @Override
    public List<String> afterCatchUp(EventCriteria criteria, Set<String> types, String consumer, long missed) {
        return view(
                Subject.of(criteria),
                operator -> new EffectQuery(operator).ofCatchUp(criteria, types, consumer, missed));
    }

    @Override
    public List<QuarantineCause> quarantineCauses() {
        return read(VIEWER, "group the quarantined events", Summaries::quarantineCauses);
    }

    @Override
    public Page<ListedEvent> events(EventCriteria criteria, int limit, Optional<String> from) {
        return view(
                Subject.of(criteria),
                operator -> EventQuery.of(criteria).page(operator, new Paging(limit, MAX_PAGE), from));
    }

    @Override
    public Timeline timeline(AggregateKey aggregate, int limit, Optional<String> from) {
        return view(Subject.of(aggregate), operator -> {
            TimelineQuery query =
                    new TimelineQuery(operator.stored(aggregate), new Paging(limit, MAX_PAGE), from.map(Cursor::new));
            return operator.run("read a timeline", query::read);
        });
    }

    @Override
    public AggregateView aggregate(AggregateRef aggregate, int limit, Optional<String> from) {
        return view(Subject.of(aggregate.tenant(), Optional.of(aggregate.id())), operator -> {
            AggregateView view = AggregateQuery.view(operator, aggregate, limit, from);
            Optional<String> note = access() instanceof StoreAccess all
                    ? view.aggregate().tenant().flatMap(all::retirement)
                    : Optional.empty();
            return note.isPresent() ? Views.Aggregate.withNote(view, note.get()) : view;
        });
    }

    @Override
    public SearchResult search(String text, Optional<String> tenant) {
        Subject subject = Subject.of(tenant.map(TenantRows::validName), Optional.of(text.strip()));
        return view(subject, operator -> IdSearch.run(operator, text, tenant));
    }

    @Override
    public List<ConsumerInfo> consumers() {
        return read(VIEWER, "list the consumers", Summaries::consumers);
    }

    @Override
    public Page<AuditEntry> audit(Optional<UUID> event, int limit, Optional<String> from) {
        return view(Subject.NONE, operator -> EventSearch.audit(operator, event, new Paging(limit, MAX_PAGE), from));
    }

    @Override
    public Optional<AuditEntry> auditEntry(UUID id) {
        return read(VIEWER, "read the audit log", session -> new AuditLog(session).entry(id));
    }

    @Override
    public Optional<EventContent> reveal(UUID id, String reason) {
        return read(OPERATOR, "read event " + id, session -> {
            Intent intent = Intent.because(reason);
            Optional<LocatedEvent> row = session.events().anywhere(id);
            if (row.isEmpty()) {
                return Optional.empty();
            }
            Audit.writeWithOrigin(
                    session, "reveal", intent, Decision.done(row.get(), "Payload and headers were read."));
            return session.events().content(id);
        });
    }
}
