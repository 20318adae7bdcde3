package org.eeoutbox.jpa.capture.tenant;

import jakarta.persistence.PersistenceException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.CaptureTarget;
import org.eeoutbox.jpa.store.CaptureTarget.Route;
import org.eeoutbox.jpa.wiring.stores.CurrentStore.Scope;

/**
 * Keeps events out of a database in which nobody would publish them. Thread-safe.
 *
 * <p>It compares the JDBC URL of the application's connection with the store's at each commit, and reads the tables only
 * once for another URL.
 */
public final class RouteCheck {

    private static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    private final boolean hasRelay;
    private final BooleanSupplier listsStores;
    private final LogLimiter warnings = new LogLimiter(System::nanoTime);
    private final Set<String> copies = ConcurrentHashMap.newKeySet();

    /**
     * Creates the check for one application.
     *
     * @param hasRelay whether this application publishes; otherwise it cannot know who does, and may only warn
     * @param listsStores whether it names its databases; a registration elsewhere is then left from a removed store
     */
    public RouteCheck(boolean hasRelay, BooleanSupplier listsStores) {
        this.hasRelay = hasRelay;
        this.listsStores = listsStores;
    }

    /**
     * Checks the connection of the transaction.
     *
     * @throws OutboxCaptureException if it leads to tables that nobody serves
     */
    public void check(TransactionSql sql, Scope scope, Collection<String> channels) {
        CaptureTarget target = scope.store().schema().captureTarget();
        try {
            sql.withConnection(connection -> {
                for (String channel : channels) {
                    check(connection, target, scope, channel);
                }
                return true;
            });
        } catch (SQLException e) {
            throw new PersistenceException(e);
        }
    }

    private void check(Connection connection, CaptureTarget target, Scope scope, String channel) throws SQLException {
        boolean onlyWarns = !hasRelay && scope.tenant().isEmpty();
        Route route = target.routeOf(connection, channel, onlyWarns);
        if (route == Route.OWN || (route != Route.UNSERVED && !listsStores.getAsBoolean())) {
            if (route == Route.COPY) {
                warnOfCopy(String.valueOf(connection.getCatalog()));
            }
            return;
        }
        if (!onlyWarns) {
            scope.store().suspectMove();
            throw new OutboxCaptureException(
                    "The transaction is rolled back: its " + problem(connection, scope, channel, route));
        }
        String suppressed = warnings.admit(channel);
        if (suppressed != null) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-163 A transaction's " + problem(connection, scope, channel, route) + suppressed);
        }
    }

    /** Only once, since a deployment of its own may well serve the copy. */
    private void warnOfCopy(String database) {
        if (copies.add(database)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "OUTBOX-176 A transaction has stored events in another database (" + database + "), which is a copy"
                            + " of the outbox's own. This application does not publish them, and the copied tables do not"
                            + " show whether another does. Unless one does, add a bean of type org.eeoutbox.spi.Tenants"
                            + " that lists the database in stores(). See docs/topics/tenants.md.");
        }
    }

    private static String problem(Connection connection, Scope scope, String channel, Route route) throws SQLException {
        String elsewhere = "connection leads to another database (" + connection.getCatalog() + ") than ";
        String unserved = route == Route.UNSERVED
                ? ", and no relay has registered the channel '" + channel
                        + "' there, so nobody would publish the event."
                : ".";
        return scope.tenant()
                .map(tenant -> elsewhere + "the store '" + scope.store().name() + "' of the tenant '" + tenant + "'"
                        + unserved
                        + " List that database in Tenants.stores() under the tenant's name, or name its store"
                        + " in Tenants.storeOf(). Enter the tenant before the transaction begins.")
                .orElseGet(() -> elsewhere + "the persistence unit's jta-data-source" + unserved
                        + " Add a bean of type org.eeoutbox.spi.Tenants that lists the database in stores(), or run a"
                        + " relay for it. See docs/topics/tenants.md.");
    }
}
