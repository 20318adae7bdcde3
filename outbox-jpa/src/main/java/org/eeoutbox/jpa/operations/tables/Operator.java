package org.eeoutbox.jpa.operations.tables;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.eeoutbox.jpa.jdbc.SqlRunner;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;

/**
 * An operator's access to one store. Runs each piece of work in a local transaction of its own.
 *
 * @param name for the audit
 * @param withTenants whether the application is known to have tenants; otherwise a sample of the events decides
 * @param impliedTenant the current tenant, if the operation names no other
 */
public record Operator(
        String name, SqlRunner runner, Schema schema, boolean withTenants, Optional<String> impliedTenant) {

    /** Commits the work. {@code what} completes the sentence "The database could not". */
    public <T> T run(String what, Session.Work<T> work) {
        return run(what, /* dryRun= */ false, work);
    }

    /** Commits the work, or rolls a dry run back. */
    public <T> T run(String what, boolean dryRun, Session.Work<T> work) {
        AtomicReference<ActionLog> ofLastAttempt = new AtomicReference<>(new ActionLog());
        T result = runner.commitRetrying(what, dryRun, sql -> {
            Session session = new Session(sql, this);
            ofLastAttempt.set(session.log());
            return work.in(session);
        });
        if (!dryRun) {
            requireNonNull(ofLastAttempt.get()).committed();
        }
        return result;
    }

    /** The time by the database's clock. */
    public Instant now() {
        return run("read the current time", session -> session.sql().now());
    }

    /** The key as the tables have it. Throws {@link org.eeoutbox.OutboxOperationException} if none can hold it. */
    public AggregateKey stored(AggregateKey key) {
        AggregateKey stored = impliedTenant
                .map(tenant -> AggregateKey.ofTenant(tenant, key.channel(), key.type(), key.id()))
                .orElse(key);
        EventCriteria.in(EventState.PENDING)
                .channel(stored.channel())
                .aggregateType(stored.type())
                .aggregateId(stored.id());
        return stored;
    }
}
