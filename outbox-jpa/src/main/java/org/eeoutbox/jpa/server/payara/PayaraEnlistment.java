package org.eeoutbox.jpa.server.payara;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.CurrentDelivery;
import org.eeoutbox.internal.reflect.Reflection;
import org.eeoutbox.jpa.wiring.stores.JdbcStores;
import org.jspecify.annotations.Nullable;

/**
 * Makes Payara and GlassFish enlist the JDBC connections of consumers. Other servers never see this interceptor.
 *
 * <p>Their pools enlist a connection in the transaction of the thread's current component invocation, and their
 * {@code @Transactional} sets that only for servlets. On any other thread, a plain data source would auto-commit. This
 * sets it just inside the container's interceptor, and leaves code that no consumer has called alone. The server itself
 * clears and restores it around a suspension. No two threads share an invocation. {@link PayaraDataSources} decides what
 * happens to a second non-XA data source.
 */
@Transactional
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
public class PayaraEnlistment implements Serializable {

    private static final long serialVersionUID = 1L;

    private static final @Nullable Server SERVER = Server.find();
    private static final ThreadLocal<Boolean> ENTERED = new ThreadLocal<>();

    @Inject
    @SuppressWarnings({"serial", "NullAway.Init"})
    private Instance<JdbcStores> stores;

    /** For CDI. */
    public PayaraEnlistment() {}

    static boolean isNeeded() {
        return SERVER != null;
    }

    /**
     * Has new connections join the thread's transaction, or one that a nested {@code @Transactional} method begins. The
     * caller must use the outbox's data source before any other.
     *
     * @return an action that stops the enlistment; run it on this thread before the transaction completes
     */
    public static Runnable enter() {
        return enter(Stream::empty);
    }

    private static Runnable enter(Supplier<Stream<DataSource>> stores) {
        Server server = SERVER;
        if (server == null) {
            return () -> {};
        }
        Object invocation = server.attach();
        Runnable uninstall = server.intercept(stores);
        boolean outermost = ENTERED.get() == null;
        ENTERED.set(true);
        return () -> {
            uninstall.run();
            if (outermost) {
                ENTERED.remove();
            }
            if (invocation != null) {
                server.detach(invocation);
            }
        };
    }

    /**
     * Call it after a consumer's transaction. A suspension during its completion sets it on the invocation again, and
     * what the thread writes next would join it and be lost.
     */
    public static void reset() {
        if (SERVER != null) {
            SERVER.detachEnded();
        }
    }

    /**
     * Whether the server is Payara or GlassFish, and already lets the thread's next transaction last {@code seconds}.
     * These servers have no limit by default, and setting one costs a timer task.
     */
    public static boolean allowsTransactionOf(int seconds) {
        return SERVER != null
                && Reflection.tryCall(SERVER.transactions, "getEffectiveTimeout") instanceof Integer current
                && (current == 0 || current >= seconds);
    }

    @AroundInvoke
    @Nullable
    Object enlist(InvocationContext call) throws Exception {
        if (!CurrentDelivery.exists() && ENTERED.get() == null) {
            return call.proceed();
        }
        Runnable leave = enter(() -> stores.get().dataSources());
        try {
            return call.proceed();
        } finally {
            leave.run();
        }
    }

    /** The interceptor for {@code REQUIRES_NEW}, which also begins a transaction. */
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 201)
    public static class RequiresNew extends PayaraEnlistment {

        private static final long serialVersionUID = 1L;

        /** For CDI. */
        public RequiresNew() {}
    }

    private static final class Server {
        private final TransactionManager transactions;
        private final Object invocations;
        private final Method current;
        private final Method getTransaction;
        private final Method setTransaction;
        private final Class<?> resourceHandler;

        private Server() throws ReflectiveOperationException {
            Class<?> manager = Class.forName(PayaraExtension.INVOCATIONS);
            invocations = PayaraObject.service(manager);
            transactions = (TransactionManager) PayaraObject.service(Class.forName(PayaraExtension.TRANSACTIONS));
            current = manager.getMethod("getCurrentInvocation");
            getTransaction = current.getReturnType().getMethod("getTransaction");
            setTransaction = current.getReturnType().getMethod("setTransaction", Object.class);
            resourceHandler =
                    current.getReturnType().getMethod("getResourceHandler").getReturnType();
        }

        static @Nullable Server find() {
            try {
                return new Server();
            } catch (ReflectiveOperationException | LinkageError e) {
                return null; // Another server.
            }
        }

        /** Sets the thread's transaction on its invocation, and returns the invocation if that was a change. Without an invocation, the pools ask the transaction manager. */
        @Nullable
        Object attach() {
            try {
                Object invocation = current.invoke(invocations);
                if (invocation == null || transactions.getStatus() != Status.STATUS_ACTIVE) {
                    return null;
                }
                Object transaction = transactions.getTransaction();
                if (transaction.equals(getTransaction.invoke(invocation))) {
                    return null;
                }
                setTransaction.invoke(invocation, transaction);
                return invocation;
            } catch (ReflectiveOperationException | SystemException e) {
                throw new IllegalStateException("Cannot pass the transaction to the server's connection pools.", e);
            }
        }

        /** Lets {@link PayaraDataSources} see each connection before it is enlisted. Returns an action that stops this. */
        Runnable intercept(Supplier<Stream<DataSource>> stores) {
            try {
                if (current.invoke(invocations) != null) {
                    PayaraResourceList list = new PayaraResourceList(
                            new PayaraObject(invocations),
                            new PayaraObject(transactions),
                            new PayaraDataSources(stores));
                    list.install(resourceHandler);
                    return list::uninstall;
                }
            } catch (ReflectiveOperationException | RuntimeException e) {
                PayaraDataSources.warn(e);
            }
            return () -> {};
        }

        void detachEnded() {
            try {
                Object invocation = current.invoke(invocations);
                if (invocation != null && transactions.getStatus() == Status.STATUS_NO_TRANSACTION) {
                    detach(invocation);
                }
            } catch (ReflectiveOperationException | SystemException e) {
                throw new IllegalStateException(e);
            }
        }

        void detach(Object invocation) {
            try {
                setTransaction.invoke(invocation, (Object) null);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
