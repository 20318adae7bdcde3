package org.eeoutbox.jpa.capture;

import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Query;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.ReadTimeout;
import org.eeoutbox.jpa.jdbc.Sql;

/** SQL on the connection on which an EntityManager takes part in the transaction. Nothing here flushes. */
public interface TransactionSql extends CallerSql {

    /**
     * The fastest way before the provider's own flush. A native query costs EclipseLink as much again as the statement
     * does, and the square of its parameters; its connection can be had. Hibernate gives none away without its own API.
     *
     * @param em in an active transaction whose completion has not come to the provider's flush
     * @return for use within that transaction
     */
    static TransactionSql early(EntityManager em) {
        return early(em, 0);
    }

    /** The same with a timeout for each statement, or 0 for none. */
    static TransactionSql early(EntityManager em, int timeoutSeconds) {
        return isEclipseLink(em)
                ? new ByConnection(em.unwrap(Connection.class), timeoutSeconds)
                : new ByNativeQuery(em, timeoutSeconds);
    }

    /**
     * The same for statements that may wait long for a lock. They are cancelled before the connection's {@link ReadTimeout},
     * as {@link Sql} does by itself.
     */
    static TransactionSql cancelledInTime(EntityManager em, int timeoutSeconds) {
        TransactionSql sql = early(em, timeoutSeconds);
        if (sql instanceof ByConnection) {
            return sql;
        }
        try {
            int read =
                    ProviderConnection.use(em, sql, ReadTimeout::querySeconds).orElse(0);
            return read > 0 && (timeoutSeconds == 0 || read < timeoutSeconds) ? early(em, read) : sql;
        } catch (SQLException e) {
            throw new PersistenceException(e);
        }
    }

    private static boolean isEclipseLink(EntityManager em) {
        return em.getDelegate().getClass().getName().startsWith("org.eclipse.persistence.");
    }

    /**
     * The way that is open at any time.
     *
     * @param em in a transaction
     * @return for use within that transaction
     */
    static TransactionSql late(EntityManager em) {
        return new ByNativeQuery(em);
    }

    /**
     * The connection remains the provider's, which closes it.
     *
     * @param connection that of the transaction
     * @param timeoutSeconds for each statement; 0 for none
     */
    record ByConnection(Connection connection, int timeoutSeconds) implements TransactionSql {

        public ByConnection(Connection connection) {
            this(connection, 0);
        }

        @Override
        public List<Object[]> query(String sql, Object... parameters) {
            try {
                return Sql.verbatim(connection)
                        .withTimeout(timeoutSeconds)
                        .list(ByConnection::columns, sql, parameters);
            } catch (SQLException e) {
                throw new PersistenceException(e);
            }
        }

        @Override
        public int update(String sql, Object... parameters) {
            try {
                return Sql.verbatim(connection).withTimeout(timeoutSeconds).update(sql, parameters);
            } catch (SQLException e) {
                throw new PersistenceException(e);
            }
        }

        private static Object[] columns(ResultSet row) throws SQLException {
            Object[] values = new Object[row.getMetaData().getColumnCount()];
            for (int i = 0; i < values.length; i++) {
                values[i] = row.getObject(i + 1);
            }
            return values;
        }
    }

    /**
     * Each provider gets only its own hint, since Hibernate logs every hint that it does not know.
     *
     * @param em in a transaction
     * @param timeoutSeconds for each statement; 0 for none
     */
    record ByNativeQuery(EntityManager em, int timeoutSeconds) implements TransactionSql {

        public ByNativeQuery(EntityManager em) {
            this(em, 0);
        }

        @Override
        public List<Object[]> query(String sql, Object... parameters) {
            List<Object[]> rows = new ArrayList<>();
            for (Object row : prepare(sql, parameters).getResultList()) {
                rows.add(row instanceof Object[] columns ? columns : new Object[] {row});
            }
            return rows;
        }

        @Override
        public int update(String sql, Object... parameters) {
            return prepare(sql, parameters).executeUpdate();
        }

        private Query prepare(String sql, Object... parameters) {
            Query query = em.createNativeQuery(sql).setFlushMode(FlushModeType.COMMIT);
            if (isEclipseLink(em)) {
                // A unit with a @Multitenant entity rejects native queries that lack this.
                query.setHint("eclipselink.jdbc.allow-native-sql-query", true);
            } else {
                // Hibernate drops its whole second-level cache after a native statement whose tables it does not know.
                query.setHint("org.hibernate.query.native.spaces", "outbox_event,outbox_aggregate,outbox_inbox");
            }
            if (timeoutSeconds > 0) {
                query.setHint("jakarta.persistence.query.timeout", timeoutSeconds * 1000);
            }
            for (int i = 0; i < parameters.length; i++) {
                query.setParameter(i + 1, parameters[i]);
            }
            return query;
        }
    }
}
