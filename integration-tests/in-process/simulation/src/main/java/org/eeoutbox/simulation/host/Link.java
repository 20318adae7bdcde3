package org.eeoutbox.simulation.host;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

/** One node's way to the database, which can be cut. It applies to the threads that have entered it. Thread-safe. */
public final class Link {

    private static final ThreadLocal<Link> INHERITED = new InheritableThreadLocal<>() {
        @Override
        protected Link initialValue() {
            return new Link();
        }
    };
    private static final ThreadLocal<Link> CURRENT = ThreadLocal.withInitial(INHERITED::get);

    private volatile boolean cut;

    /** Applies this link to the connections that the current thread takes from now on. */
    public void enter() {
        CURRENT.set(this);
    }

    /** Also applies this link to the threads that the current one creates, such as the one that records a node's stop. */
    public void enterWithNewThreads() {
        enter();
        INHERITED.set(this);
    }

    /** While it is cut, new connections, statements and commits fail. */
    public void setCut(boolean cut) {
        this.cut = cut;
    }

    static DataSource guard(DataSource pool) {
        return Proxies.of(DataSource.class, (method, arguments) -> {
            if (!method.getName().equals("getConnection")) {
                return Proxies.forward(pool, method, arguments);
            }
            Link link = CURRENT.get();
            link.check();
            return link.guard((Connection) requireNonNull(Proxies.forward(pool, method, arguments)));
        });
    }

    private Connection guard(Connection connection) {
        return Proxies.of(Connection.class, (method, arguments) -> {
            if (cut) {
                switch (method.getName()) {
                    case "isValid" -> {
                        return false;
                    }
                    case "commit" -> {
                        // Half of the time only the reply is lost.
                        if (ThreadLocalRandom.current().nextBoolean()) {
                            connection.commit();
                        }
                        throw outage();
                    }
                    case "prepareStatement", "createStatement" -> throw outage();
                    default -> {}
                }
            }
            return Proxies.forward(connection, method, arguments);
        });
    }

    private void check() throws SQLException {
        if (cut) {
            throw outage();
        }
    }

    private static SQLException outage() {
        return new SQLTransientConnectionException("The database is unreachable.", "08006");
    }
}
