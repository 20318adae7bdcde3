package org.eeoutbox.jpa.capture;

import jakarta.persistence.EntityManager;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lends the JDBC connection on which an EntityManager takes part in the transaction. Nothing here flushes. */
@NullMarked
public final class ProviderConnection {

    /** Must neither close nor keep the connection. */
    public interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    /** Hibernate's {@code doReturningWork} by the class of a session, looked up once since every commit needs it. */
    private static final ClassValue<Optional<Method>> OF_HIBERNATE = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> session) {
            try {
                ClassLoader loader = session.getClassLoader();
                Class<?> contract = Class.forName("org.hibernate.SharedSessionContract", false, loader);
                Class<?> work = Class.forName("org.hibernate.jdbc.ReturningWork", false, loader);
                return contract.isAssignableFrom(session)
                        ? Optional.of(contract.getMethod("doReturningWork", work))
                        : Optional.empty();
            } catch (ReflectiveOperationException e) {
                return Optional.empty();
            }
        }
    };

    private ProviderConnection() {}

    /**
     * Runs the work, unless the provider does not give its connection away.
     *
     * @param sql says how far the commit has come: EclipseLink's connection can be had only before its own flush
     */
    public static <T> Optional<T> use(EntityManager em, TransactionSql sql, Work<T> work) throws SQLException {
        if (sql instanceof TransactionSql.ByConnection own) {
            return Optional.of(work.on(own.connection()));
        }
        Object session = em.getDelegate();
        Method method = OF_HIBERNATE.get(session.getClass()).orElse(null);
        return method == null ? Optional.empty() : Optional.ofNullable(call(method, session, work));
    }

    @SuppressWarnings("unchecked") // Hibernate returns what the work has.
    private static <T> @Nullable T call(Method method, Object session, Work<T> work) throws SQLException {
        Class<?> type = method.getParameterTypes()[0];
        Object callback = Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, called, arguments) -> work.on((Connection) arguments[0]));
        try {
            return (T) method.invoke(session, callback);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new SQLException("Hibernate could not lend its connection.", e.getCause());
        } catch (IllegalAccessException e) {
            return null;
        }
    }
}
