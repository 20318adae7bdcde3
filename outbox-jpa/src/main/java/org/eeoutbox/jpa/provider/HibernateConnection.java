package org.eeoutbox.jpa.provider;

import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.eeoutbox.internal.reflect.Reflection;

/** Borrows the JDBC connection of a Hibernate session. */
final class HibernateConnection {

    private HibernateConnection() {}

    /** Returns empty without running the work if the session is not Hibernate's. */
    @SuppressWarnings("unchecked") // Hibernate returns the result of the work.
    static <T> Optional<T> use(Object session, TransactionSql.Work<T> work) throws SQLException {
        if (!Reflection.is(session.getClass(), "org.hibernate.SharedSessionContract")) {
            return Optional.empty();
        }
        try {
            Object callback = Reflection.implement(
                    Reflection.load("org.hibernate.jdbc.ReturningWork", session),
                    (self, method, arguments) -> work.on((Connection) arguments[0]));
            return Optional.ofNullable((T) Reflection.call(session, "doReturningWork", callback));
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new SQLException("Hibernate could not lend its connection.", e.getCause());
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }
}
