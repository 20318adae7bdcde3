package org.eeoutbox.jpa.server.payara;

import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import java.lang.reflect.Method;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.Nullable;

/**
 * Lets Payara unload the application, and keeps {@link PayaraEnlistment} from other servers. A container service; not
 * for use by applications.
 *
 * <p>Payara's transaction manager lists each component that takes a connection, until the component is destroyed. The
 * component that runs {@code Startup} observers, where the outbox checks its tables, is the application's bean manager.
 * Payara never reports that one as destroyed, so its entry would keep the class loader. No standard API removes it.
 */
public class PayaraExtension implements Extension {

    private static final System.Logger LOG = Log.named("org.eeoutbox.capture");

    static final String INVOCATIONS = "org.glassfish.api.invocation.InvocationManager";
    static final String TRANSACTIONS = "com.sun.enterprise.transaction.api.JavaEETransactionManager";

    private volatile @Nullable Runnable release;

    /** For the container. */
    public PayaraExtension() {}

    void dropEnlistment(@Observes ProcessAnnotatedType<? extends PayaraEnlistment> event) {
        if (!PayaraEnlistment.isNeeded()) {
            event.veto();
        }
    }

    void findComponent(@Observes AfterBeanDiscovery event) {
        try {
            Object invocation =
                    Reflection.call(PayaraObject.service(Class.forName(INVOCATIONS)), "getCurrentInvocation");
            if (invocation != null && Reflection.call(invocation, "getInstance") instanceof BeanManager beans) {
                release = releaseOf(beans);
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            LOG.log(System.Logger.Level.TRACE, "The server is not Payara.", e);
        }
    }

    /** Waits for the shutdown, because releasing the component also closes connections that the application's own observers have kept. */
    void releaseComponent(@Observes BeforeShutdown event) {
        Runnable found = release;
        if (found != null) {
            found.run();
        }
    }

    /** Looks up the classes in advance. After a failed start of the web module, its class loader throws instead of loading. */
    private static Runnable releaseOf(Object component) throws ReflectiveOperationException {
        Class<?> transactions = Class.forName(TRANSACTIONS);
        Method destroyed = transactions.getMethod("componentDestroyed", Object.class);
        Object manager = PayaraObject.service(transactions);
        return () -> {
            try {
                destroyed.invoke(manager, component);
            } catch (ReflectiveOperationException e) {
                LOG.log(System.Logger.Level.DEBUG, "Payara may keep the class loader of the application.", e);
            }
        };
    }
}
