package org.eeoutbox.jpa.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether events that are captured on a connection end up in the store's tables. A connection with the store's
 * own JDBC URL is accepted without a statement. Another URL may be a second pool, a proxy or a failover host of the
 * same database, so its tables are inspected once. Thread-safe.
 */
@NullMarked
public final class CaptureTarget {

    /** The tables in which a connection stores captured events. */
    public enum Route {
        /** The connection writes to the store's own tables. */
        OWN,
        /** The connection writes to another outbox's tables, where a relay has registered the channel. */
        SERVED,
        /**
         * The connection writes to a copy of the store's tables. The channel is registered there, but perhaps only
         * because that row was copied too.
         */
        COPY,
        /** The connection has no outbox tables, or no relay has registered the channel in them. */
        UNSERVED
    }

    private static final int MAX_REMEMBERED = 10_000;

    private record Key(String address, String channel) {}

    private final Dialect dialect;
    private final TableNames names;
    private final String address;
    private final Origin.@Nullable Made made;
    private final Map<Key, Route> routes = new ConcurrentHashMap<>();

    /**
     * Reads the identity of the store's tables.
     *
     * @param connection a connection of the store itself
     * @param names the table names that capture's statements use
     */
    CaptureTarget(Connection connection, Dialect dialect, TableNames names) throws SQLException {
        this.dialect = dialect;
        this.names = names;
        this.address = address(connection, names);
        this.made = Origin.made(connection, dialect, names);
    }

    /**
     * Returns the JDBC URL, plus the catalog if the table names have no schema, since MySQL's current database then
     * selects the tables. Never log the result: it may contain a password.
     */
    private static String address(Connection connection, TableNames names) throws SQLException {
        String url = String.valueOf(connection.getMetaData().getURL());
        return names.schema() == null ? url + ' ' + connection.getCatalog() : url;
    }

    /**
     * Whether both targets certainly have the same tables. Also compares the URLs, since a restored dump may differ
     * from its original in nothing else.
     */
    public boolean isSameAs(CaptureTarget other) {
        return address.equals(other.address) && names.equals(other.names) && made != null && made.equals(other.made);
    }

    /** Whether a connection has the store's URL and database. Runs no statement. */
    public boolean hasAddressOf(Connection connection) throws SQLException {
        return address(connection, names).equals(address);
    }

    /**
     * Determines in which tables a connection would store a channel's events, and caches the result.
     *
     * @param rememberUnserved whether to cache {@link Route#UNSERVED} too, although a relay may register the channel
     *     later
     */
    public Route routeOf(Connection connection, String channel, boolean rememberUnserved) throws SQLException {
        String other = address(connection, names);
        if (other.equals(address)) {
            return Route.OWN;
        }
        Key key = new Key(other, channel);
        Route route = routes.get(key);
        if (route == null) {
            route = look(connection, channel);
            if (routes.size() >= MAX_REMEMBERED) {
                routes.clear();
            }
            if (route != Route.UNSERVED || rememberUnserved) {
                routes.put(key, route);
            }
        }
        return route;
    }

    private Route look(Connection connection, String channel) throws SQLException {
        if (!dialect.exists(connection, names, "outbox_schema")) {
            return Route.UNSERVED;
        }
        Origin.Made other = Origin.made(connection, dialect, names);
        if (made != null && made.equals(other)) {
            return Route.OWN;
        }
        String registered = dialect.text(names, "SELECT 1 FROM outbox_channel WHERE channel = ?");
        if (!Sql.verbatim(connection).exists(registered, channel)) {
            return Route.UNSERVED;
        }
        return made != null && other != null && made.at().equals(other.at()) ? Route.COPY : Route.SERVED;
    }
}
