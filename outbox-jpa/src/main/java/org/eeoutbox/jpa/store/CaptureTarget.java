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
 * Recognises the tables in which a store expects capture's rows. A connection with the store's own JDBC URL costs no
 * statement. Another URL proves nothing, since a second pool, a proxy or a failover host has one too, so its tables are
 * looked at once. Thread-safe.
 */
@NullMarked
public final class CaptureTarget {

    /** Where capture's statements end up on a connection. */
    public enum Route {
        /** In the store's tables. */
        OWN,
        /** In other tables, where a relay has registered the channel. */
        SERVED,
        /** In a copy of the store's tables, whose registration of the channel may have come with the copy. */
        COPY,
        /** In other tables, or in none. */
        UNSERVED
    }

    private static final int MAX_REMEMBERED = 10_000;

    private record Key(String address, String channel) {}

    private final Dialect dialect;
    private final TableNames names;
    private final String address;
    private final Origin.@Nullable Made made;
    private final Map<Key, Route> routes = new ConcurrentHashMap<>();

    /** The connection is the store's, and the names are those in capture's statements. */
    CaptureTarget(Connection connection, Dialect dialect, TableNames names) throws SQLException {
        this.dialect = dialect;
        this.names = names;
        this.address = address(connection, names);
        this.made = Origin.made(connection, dialect, names);
    }

    /** Without a schema in the statements, MySQL's current database selects the tables. Never log it: it may hold a password. */
    private static String address(Connection connection, TableNames names) throws SQLException {
        String url = String.valueOf(connection.getMetaData().getURL());
        return names.schema() == null ? url + ' ' + connection.getCatalog() : url;
    }

    /** Whether these are certainly the same tables. A restored dump can differ from its original by the URL alone. */
    public boolean isSameAs(CaptureTarget other) {
        return address.equals(other.address) && names.equals(other.names) && made != null && made.equals(other.made);
    }

    /** Whether a connection has the store's URL and database. Runs no statement. */
    public boolean hasAddressOf(Connection connection) throws SQLException {
        return address(connection, names).equals(address);
    }

    /**
     * Finds out where a connection leads.
     *
     * @param rememberUnserved whether to skip the statements next time even though a relay may have registered by then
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
