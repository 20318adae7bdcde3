package org.eeoutbox.stores;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The server's connection pools, one for each tenant. */
final class Pools {

    private static final String PREFIX = System.getProperty("stores.jndi-prefix", "jdbc/");
    private static final Map<String, DataSource> BY_NAME = new ConcurrentHashMap<>();

    private Pools() {}

    static DataSource of(String tenant) {
        return BY_NAME.computeIfAbsent(PREFIX + tenant, Pools::lookUp);
    }

    private static DataSource lookUp(String name) {
        try {
            return InitialContext.doLookup(name);
        } catch (NamingException e) {
            throw new IllegalStateException("The server has no data source " + name, e);
        }
    }
}
