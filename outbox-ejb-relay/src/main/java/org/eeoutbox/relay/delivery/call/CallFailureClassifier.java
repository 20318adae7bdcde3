package org.eeoutbox.relay.delivery.call;

import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.CallerStatementException;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.internal.kafka.RegistryUnavailableException;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.payload.MessageTooLargeException;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.consumer.TenantException;
import org.eeoutbox.relay.consumer.TypedConsumer;
import org.eeoutbox.relay.delivery.crash.CrashGuard;
import org.eeoutbox.relay.delivery.route.Route;
import org.eeoutbox.relay.delivery.route.Routes;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.engine.RedactedException;

/**
 * Turns a consumer's exception into a {@link CallVerdict}, such as an outage or a permanent failure. Thread-safe.
 *
 * <p>An outage of the outbox's data source uses no attempt, whatever the consumer throws. That includes a database that
 * is read-only after a failover, and a full disk, but not a statement that runs out of temporary space.
 *
 * <p>If a call loses a connection while the outbox's database responds, the connection may only have been stale, so the
 * call is repeated once without using an attempt. While another database is down, each attempt therefore makes two
 * calls. A call in which {@code isLastAttempt()} has returned true is not repeated.
 *
 * <p>A failure of {@code OutboxSchedule.cancel}, {@code Inbox.process} or an idempotent bean uses an attempt if the
 * calling consumer has caused it: by outlasting the idle-transaction timeout, catching an SQL error, or passing an id
 * that the database rejects. A deadlock, a lock timeout, or a missing table or privilege in those statements uses none.
 */
public final class CallFailureClassifier {

    private final ConsumerSupport support;
    private final Routes routes;
    private final BooleanSupplier stopping;
    private final boolean repeats;
    private final boolean besideBatches;
    private final CrashGuard crashes;

    /** Creates a classifier without crash detection, for the test kit. */
    public CallFailureClassifier(ConsumerRegistry consumers, Routes routes, BooleanSupplier stopping, boolean repeats) {
        this(consumers, routes, stopping, repeats, CrashGuard.none());
    }

    /** Creates a classifier. Unless {@code repeats} is set, no verdict asks for a call to be repeated immediately. */
    public CallFailureClassifier(
            ConsumerRegistry consumers, Routes routes, BooleanSupplier stopping, boolean repeats, CrashGuard crashes) {
        this.crashes = crashes;
        this.routes = routes;
        this.support = consumers.support();
        this.stopping = stopping;
        this.repeats = repeats;
        this.besideBatches =
                consumers.channels().stream().anyMatch(each -> each.settings().batchSize() > 1);
    }

    public CrashGuard crashes() {
        return crashes;
    }

    public boolean isStopping() {
        return stopping.getAsBoolean();
    }

    /**
     * Classifies a failure by its exception alone. That is enough for the outbox's own work, which never hides a cause as a
     * consumer may.
     */
    Failure classify(RetryPolicy policy, String where, Throwable cause) {
        if (RedactedException.original(cause) instanceof TenantException problem
                && problem.retryAfter().isPresent()) {
            return new Failure(
                    Kind.TENANT_UNAVAILABLE, where, cause, problem.retryAfter().get());
        }
        Optional<Throwable> tooLarge =
                causes(cause).filter(MessageTooLargeException.class::isInstance).findFirst();
        if (tooLarge.isPresent()) {
            return new Failure(Kind.PERMANENT, where, tooLarge.get());
        }
        if (causes(cause).anyMatch(this::isOutage)) {
            return new Failure(Kind.OUTAGE, where, cause);
        }
        if (causes(cause).anyMatch(TenantException.class::isInstance)) {
            // Tenants.derive and Tenants.runAs may read the catalogue too.
            return hasLostConnection(cause)
                    ? unavailable(where, "The Tenants bean has lost its database.", cause)
                    : new Failure(Kind.NO_TENANT, where, cause);
        }
        RetryPolicy.Rule rule = policy.ruleFor(cause).orElse(null);
        if (rule == null) {
            return new Failure(Kind.FAILED, where, cause);
        }
        return rule.retryAfter()
                .map(delay -> new Failure(Kind.WAIT, where, cause, delay))
                .orElseGet(() -> new Failure(Kind.PERMANENT, where, cause));
    }

    /** Completes the verdict on a call. A consumer may have hidden the cause of its failure, so its store is probed. May block. */
    CallVerdict afterCall(TypedConsumer consumer, Failure failure, Route route) {
        Optional<Failure> excused = excuse(failure, route);
        if (excused.isPresent() || !repeats) {
            return excused.orElse(failure);
        }
        // A batch locks the rows of many events in any order. Without the inbox, the call may have committed something.
        if (besideBatches && consumer.isIdempotent() && isConflict(failure.cause())) {
            return new CallVerdict.Conflict(failure);
        }
        boolean lost = failure.kind() != Kind.OUTAGE && hasLostConnection(failure.cause());
        return lost ? new CallVerdict.LostConnection(failure) : failure;
    }

    /** Completes the verdict on a last attempt, which must not be repeated immediately. Probes the store, and may block. */
    Failure afterFinalCall(Failure failure, Route route) {
        return excuse(failure, route).orElse(failure);
    }

    /** Finds an outage of the application, the store or the tenant that explains the failure. */
    private Optional<Failure> excuse(Failure failure, Route route) {
        boolean outage = failure.kind() == Kind.OUTAGE;
        if (!outage && stopping.getAsBoolean()) {
            return Optional.of(outage(failure, "the application was stopping"));
        }
        if (!outage && !route.store().isUsable()) {
            return Optional.of(outage(failure, "the database was unavailable or read-only"));
        }
        return routes.hasTenants() && route.admitted() ? ofTenant(failure, route) : Optional.empty();
    }

    /**
     * A tenant may have a login, a pool, privileges and an inbox of its own. If those fail while its store works, the other tenants
     * of that store must not wait.
     */
    private Optional<Failure> ofTenant(Failure failure, Route route) {
        Throwable cause = failure.cause();
        boolean outage = failure.kind() == Kind.OUTAGE;
        boolean suspect = outage
                ? causes(cause).noneMatch(this::affectsAllTenants)
                        && route.store().isUsable()
                : causes(cause).anyMatch(each -> each instanceof SQLException || each instanceof PersistenceException);
        if (!suspect || isConflict(cause)) {
            return Optional.empty();
        }
        return routes.probe(route, cause)
                .map(reason -> unavailable(failure.where(), reason))
                .or(() -> outage
                        ? Optional.of(unavailable(failure.where(), "The outbox's tables fail for this tenant.", cause))
                        : Optional.empty());
    }

    private static Failure unavailable(String where, String message, Throwable cause) {
        return unavailable(where, TenantException.unavailable(message, cause, Duration.ZERO));
    }

    private static Failure unavailable(String where, TenantException reason) {
        return new Failure(
                Kind.TENANT_UNAVAILABLE, where, reason, reason.retryAfter().orElseThrow());
    }

    /** Whether a call or a batch has lost a deadlock. */
    public boolean isConflict(Throwable failure) {
        return causes(failure).anyMatch(cause -> is(DatabaseError.CONFLICT, cause));
    }

    private static Failure outage(Failure failure, String when) {
        return new Failure(
                Kind.OUTAGE,
                failure.where(),
                new OutboxStoreException("A consumer failed while " + when + ".", failure.cause()));
    }

    private boolean isOutage(Throwable cause) {
        boolean ofStore = cause instanceof OutboxStoreException && !(cause instanceof CallerStatementException);
        return ofStore || affectsAllTenants(cause);
    }

    /** A full disk is listed because its database still answers the probe. */
    private boolean affectsAllTenants(Throwable cause) {
        return cause instanceof RegistryUnavailableException || is(DatabaseError.DISK_FULL, cause);
    }

    /**
     * Whether a lost database connection caused a failure. A cause that the consumer wrapped in a {@link RetryAfterException} is
     * ignored.
     */
    private boolean hasLostConnection(Throwable failure) {
        return causes(failure)
                .takeWhile(cause -> !(cause instanceof RetryAfterException))
                .anyMatch(cause -> is(DatabaseError.UNAVAILABLE, cause));
    }

    private boolean is(DatabaseError error, Throwable cause) {
        return cause instanceof SQLException sql && support.classify(sql) == error;
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Causes.of(failure).map(RedactedException::original);
    }
}
