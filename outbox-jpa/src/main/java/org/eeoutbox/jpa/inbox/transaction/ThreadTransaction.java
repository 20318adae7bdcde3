package org.eeoutbox.jpa.inbox.transaction;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.internal.host.ApplicationServer;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.server.payara.PayaraEnlistment;
import org.eeoutbox.jpa.wiring.HostModule;
import org.jspecify.annotations.Nullable;

/** The JTA transaction of a consumer's thread. Thread-safe. */
@ApplicationScoped
public class ThreadTransaction {

    private static final System.Logger LOG = Log.named("org.eeoutbox.inbox");

    /** Added to the transaction timeout so that the call's own timeout, whose error is clearer, expires first. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    private final boolean keepsClosedConnections = ApplicationServer.LIBERTY.isCurrent();

    @Inject
    @SuppressWarnings("NullAway.Init")
    private HostModule host;

    @Inject
    @SuppressWarnings("NullAway.Init")
    private Instance<UserTransaction> demarcations;

    @Inject
    @SuppressWarnings("NullAway.Init")
    private OwnTransaction own;

    private volatile @Nullable UserTransaction demarcation;

    /** For CDI. */
    protected ThreadTransaction() {}

    public boolean exists() {
        return host.registry().getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
    }

    /**
     * Runs an action after the thread's transaction has committed. Does nothing if the transaction can no longer
     * commit.
     */
    void onCommit(Runnable action) {
        if (host.registry().getTransactionStatus() == Status.STATUS_ACTIVE) {
            host.registry().registerInterposedSynchronization(new AfterCommit(action));
        }
    }

    void markForRollback() {
        if (host.registry().getTransactionStatus() == Status.STATUS_ACTIVE) {
            host.registry().setRollbackOnly();
        }
    }

    /**
     * Looks up the {@code UserTransaction}, preferably in JNDI. CDI's bean is a proxy that repeats the look-up for
     * every method, which costs more than the method.
     */
    private UserTransaction find() {
        try {
            return InitialContext.doLookup("java:comp/UserTransaction");
        } catch (NamingException e) {
            return demarcations.get();
        }
    }

    private UserTransaction demarcation() {
        UserTransaction user = demarcation;
        if (user == null) {
            user = find();
            demarcation = user;
        }
        return user;
    }

    /** Runs a call in the thread's transaction, or in a new one. */
    public @Nullable Object require(Callable<@Nullable Object> call) throws Exception {
        return own.call(() -> Optional.ofNullable(call.call())).orElse(null);
    }

    /**
     * Releases the connections that the thread has closed outside a transaction, as after the query for parked events. Open Liberty
     * holds them until the thread's local transaction containment ends. A container-managed transaction only suspends that, and
     * so would need a second connection. A {@code UserTransaction} ends it, even an empty one.
     */
    public void releaseConnections() {
        if (!keepsClosedConnections || exists()) {
            return;
        }
        try {
            UserTransaction user = demarcation();
            user.begin();
            user.commit();
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot release the connections of a consumer's thread.", e);
        }
    }

    /** Lets the thread's next transactions outlast a call's timeout, until {@link #reset}. */
    public void extend(Duration timeout) {
        int seconds = (int) Math.min(timeout.plus(MARGIN).toSeconds(), Integer.MAX_VALUE / 1_000);
        try {
            if (!PayaraEnlistment.allowsTransactionOf(seconds)) {
                demarcation().setTransactionTimeout(seconds);
            }
        } catch (SystemException | RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot set the transaction timeout of a consumer's thread.", e);
        }
    }

    /**
     * Records in a call's outcome whether its transaction was rolled back while it ran, as Narayana does at a timeout.
     */
    public void reportRollback(CallOutcome call) {
        int status = host.registry().getTransactionStatus();
        if (status == Status.STATUS_ROLLEDBACK || status == Status.STATUS_ROLLING_BACK) {
            call.noteEarlyRollback();
        }
    }

    /** Rolls back a transaction that a call has left open, and returns whether there was one. Also resets the timeout. */
    public boolean reset() {
        boolean left = exists();
        try {
            PayaraEnlistment.reset();
            UserTransaction user = demarcation();
            if (left) {
                user.rollback();
            }
            user.setTransactionTimeout(0);

        } catch (SystemException | RuntimeException e) {
            // A transaction that stays open fails each later call on this thread, so nothing is lost.
            LOG.log(System.Logger.Level.DEBUG, "Cannot reset the transaction of a consumer's thread.", e);
        }
        return left;
    }
}
