package org.eeoutbox.simulation.host;

import java.util.Hashtable;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.spi.InitialContextFactory;

/** JNDI with the transaction objects, and the data source of the application that the thread belongs to. */
public final class Naming implements InitialContextFactory {

    static void install() {
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, Naming.class.getName());
    }

    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) {
        return Proxies.of(
                Context.class,
                (method, arguments) -> method.getName().equals("lookup") ? lookup(arguments[0].toString()) : null);
    }

    private static Object lookup(String name) throws NameNotFoundException {
        if (name.startsWith("java:app/jdbc/")
                && Thread.currentThread().getContextClassLoader() instanceof Application.Loader application) {
            return application.database.source();
        }
        return switch (name.substring(name.lastIndexOf('/') + 1)) {
            case "TransactionManager" -> Jta.MANAGER;
            case "TransactionSynchronizationRegistry" -> Jta.REGISTRY;
            case "UserTransaction" -> Jta.USER;
            default -> throw new NameNotFoundException(name);
        };
    }
}
