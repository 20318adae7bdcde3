package org.eeoutbox.testing.internal;

import java.util.Collection;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.spi.InitialContextFactory;
import javax.sql.DataSource;

/** A read-only JNDI context with the transaction objects and the data sources. */
public final class Naming implements InitialContextFactory {
    private static final Map<String, Object> BOUND = new ConcurrentHashMap<>();

    private static final String DEFAULT_SOURCE = "java:comp/DefaultDataSource";

    /** An application may look up data sources that no descriptor names, such as one for each tenant. */
    private static final Pattern DATA_SOURCE = Pattern.compile("(.*[:/])?(jdbc|datasources)/.+");

    /** Makes this the JVM's initial context until the result is closed. */
    static AutoCloseable install(Collection<String> dataSourceNames, DataSource source) {
        dataSourceNames.forEach(name -> BOUND.put(name, source));
        BOUND.put(DEFAULT_SOURCE, source);
        for (String namespace : List.of("java:comp/", "java:/")) {
            BOUND.put(namespace + "TransactionManager", NarayanaServices.MANAGER);
            BOUND.put(namespace + "TransactionSynchronizationRegistry", NarayanaServices.REGISTRY);
            BOUND.put(namespace + "UserTransaction", NarayanaServices.USER);
        }
        String previous = System.setProperty(Context.INITIAL_CONTEXT_FACTORY, Naming.class.getName());
        return () -> {
            BOUND.clear();
            System.getProperties().compute(Context.INITIAL_CONTEXT_FACTORY, (key, ours) -> previous);
        };
    }

    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) {
        return Proxies.of(Context.class, (method, arguments) -> switch (method.getName()) {
            case "lookup" -> lookup(arguments[0].toString());
            case "close" -> null;
            default -> throw new javax.naming.OperationNotSupportedException(method.getName());
        });
    }

    private static Object lookup(String name) throws NameNotFoundException {
        Object found = BOUND.get(DATA_SOURCE.matcher(name).matches() ? DEFAULT_SOURCE : name);
        if (found == null) {
            throw new NameNotFoundException(name + " is not bound in an @OutboxTest.");
        }
        return found;
    }
}
