package org.eeoutbox.jpa.operations;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.RepeatedFailures;
import org.eeoutbox.internal.operations.NodeSummary;
import org.eeoutbox.jpa.jdbc.Fragment;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.operations.tables.EventQuery;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Paging;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.Waiting;
import org.eeoutbox.jpa.store.backlog.JdbcBacklog;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Page;

/**
 * The database that operators work on. Asks for no role: whoever has the data source may do everything. Safe for use by
 * several threads.
 */
public final class OperationsDatabase {

    private final DataSource dataSource;
    private final SqlRunner runner;
    private final Schema schema;

    /**
     * A database that has not been touched yet.
     *
     * @param dataSource where the tables are; its connections must allow local transactions
     * @param schema the check that they are there, made before the first operation
     */
    public OperationsDatabase(DataSource dataSource, Schema schema) {
        this.dataSource = dataSource;
        this.runner = schema.runner(dataSource);
        this.schema = schema;
    }

    /**
     * The operations of one operator. Must be used outside any JTA transaction.
     *
     * @param actor who it is, for {@code outbox_audit}
     * @return operations that check no role
     * @throws org.eeoutbox.OutboxConfigurationException if the tables are not there or do not fit
     */
    public OutboxOperations as(String actor) {
        return as(actor, false);
    }

    /**
     * Like {@link #as(String)}, for a caller that may know that the application has tenants.
     *
     * @param withTenants {@code false} to find that out from the stored events
     */
    public OutboxOperations as(String actor, boolean withTenants) {
        schema.dialect();
        return new GuardedOperations(new Access.Direct(operator(actor, withTenants, Optional.empty())));
    }

    /** Like {@link #as(String)}, for the read-only views. */
    public OutboxInspection inspectAs(String actor) {
        schema.dialect();
        return new GuardedInspection(new Access.Direct(operator(actor, false, Optional.empty())));
    }

    /**
     * The channels that a relay has registered.
     *
     * @return their names, sorted
     */
    public List<String> channels() {
        return read("list the channels", Session::channels);
    }

    /** The nodes that report to this database, as the overview lists them. */
    public List<NodeSummary> nodes() {
        return read(
                "read the nodes' reports",
                session -> session.consumers().reports().summaries());
    }

    /** Whether a sample of the stored events shows that the application has tenants. */
    public boolean hasTenants() {
        return read("look for tenants", Session::hasTenants);
    }

    /** Lists the first events that keep failing, among the waiting ones that the criteria select. */
    public Page<ListedEvent> failingEvents(EventCriteria waiting, int limit) {
        // No index has the attempts. The backlog's limited count spares a healthy outbox the scan of its scheduled
        // events.
        Set<String> channels = new JdbcBacklog(dataSource, schema, /* shards= */ 0)
                .failing(Set.copyOf(channels()))
                .keySet();
        if (channels.isEmpty()) {
            return new Page<>(List.of(), Optional.empty());
        }
        return firstPage(
                waiting, Fragment.in("e.channel", channels).and("e.attempts >= ?", RepeatedFailures.ATTEMPTS), limit);
    }

    /**
     * Lists the first events that wait after a failure, but have too few attempts for {@link #failingEvents}. An open circuit
     * breaker keeps them below that number for as long as it lasts.
     */
    public Page<ListedEvent> otherFailedEvents(EventCriteria waiting, int limit) {
        Fragment failed = Fragment.in("e.channel", channels())
                .and("e.shard > ? AND e.error_kind IS NOT NULL", ScheduledEvents.SHARD)
                .and("e.attempts < ?", RepeatedFailures.ATTEMPTS)
                .and("(e.attempts > 0 OR e." + Waiting.FAILED_WITHOUT_ATTEMPT + ")");
        return firstPage(waiting, failed, limit);
    }

    private Page<ListedEvent> firstPage(EventCriteria criteria, Fragment condition, int limit) {
        return new EventQuery(criteria, EventQuery.of(criteria).condition().and(condition))
                .page(
                        operator("", false, Optional.empty()),
                        new Paging(limit, OutboxInspection.MAX_PAGE),
                        Optional.empty());
    }

    Operator operator(String actor, boolean withTenants, Optional<String> impliedTenant) {
        return new Operator(requireNonNull(actor, "actor"), runner, schema, withTenants, impliedTenant);
    }

    private <T> T read(String what, Session.Work<T> work) {
        return operator("", false, Optional.empty()).run(what, work);
    }
}
