package org.eeoutbox.jpa.provider;

import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.Query;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eeoutbox.jpa.jdbc.CallerSql;
import org.eeoutbox.jpa.jdbc.ReadTimeout;
import org.eeoutbox.jpa.jdbc.Sql;

/** SQL on the connection on which an EntityManager takes part in the transaction. Nothing here flushes. */
public interface TransactionSql extends CallerSql {

    /** Work on a borrowed connection, which it must neither close nor keep. */
    public interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    /** Runs work on the JDBC connection itself. Returns empty without running it if the provider does not lend the connection. */
    <T> Optional<T> withConnection(Work<T> work) throws SQLException;

    /**
     * The fastest access before the provider's flush at the commit. With EclipseLink it uses the connection, because a native
     * query doubles a statement's cost, and its cost grows with the square of the number of parameters.
     *
     * @param em in an active transaction whose commit has not reached the provider's flush
     */
    static TransactionSql early(EntityManager em) {
        return early(em, 0);
    }

    /** Like {@link #early(EntityManager)}, with a timeout for each statement, or 0 for none. */
    static TransactionSql early(EntityManager em, int timeoutSeconds) {
        return JpaProvider.of(em).isEclipseLink()
                ? new ByConnection(em.unwrap(Connection.class), timeoutSeconds)
                : new ByNativeQuery(em, timeoutSeconds);
    }

    /**
     * Like {@link #early(EntityManager, int)}, for statements that may wait long for a lock. They are cancelled before the connection's {@link ReadTimeout},
     * as {@link Sql} does by itself.
     */
    static TransactionSql cancelledInTime(EntityManager em, int timeoutSeconds) {
        TransactionSql sql = early(em, timeoutSeconds);
        if (sql instanceof ByConnection) {
            return sql;
        }
        try {
            int read = sql.withConnection(ReadTimeout::querySeconds).orElse(0);
            return read > 0 && (timeoutSeconds == 0 || read < timeoutSeconds) ? early(em, read) : sql;
        } catch (SQLException e) {
            throw new PersistenceException(e);
        }
    }

    /** Access through native queries, which work at any point of the transaction, also during its commit. */
    static TransactionSql late(EntityManager em) {
        return new ByNativeQuery(em);
    }

    /**
     * Runs statements on a connection that its owner closes.
     *
     * @param connection the transaction's connection
     * @param timeoutSeconds for each statement; 0 for none
     */
    record ByConnection(Connection connection, int timeoutSeconds) implements TransactionSql {

        public ByConnection(Connection connection) {
            this(connection, 0);
        }

        @Override
        public <T> Optional<T> withConnection(Work<T> work) throws SQLException {
            return Optional.of(work.on(connection));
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
     * Runs statements as JPA native queries.
     *
     * @param em in a transaction
     * @param timeoutSeconds for each statement; 0 for none
     */
    record ByNativeQuery(EntityManager em, int timeoutSeconds) implements TransactionSql {

        public ByNativeQuery(EntityManager em) {
            this(em, 0);
        }

        @Override
        public <T> Optional<T> withConnection(Work<T> work) throws SQLException {
            return HibernateConnection.use(em.getDelegate(), work);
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
            JpaProvider.of(em).addHint(query);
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
