package org.eeoutbox.internal.persistence;

import java.util.List;

/** The service through which outbox-jpa changes how Hibernate inserts an entity. Each session is an EntityManager's delegate. */
public interface HibernateInserts {

    /**
     * The columns that Hibernate binds to an entity's INSERT, each once.
     *
     * @param session a session of the entity's unit
     * @param entity a mapped class
     * @return the columns' names, in the order of the parameters
     * @throws UnsupportedOperationException if the statement cannot be replaced
     */
    List<String> parameters(Object session, Class<?> entity);

    /**
     * Replaces an entity's INSERT for all sessions of the unit. Nothing has changed if this throws.
     *
     * @param session a session of the entity's unit
     * @param entity a mapped class
     * @param sql a statement that takes the {@link #parameters} and reports one row
     * @throws ReflectiveOperationException if Hibernate or the JVM does not allow it
     */
    void replace(Object session, Class<?> entity, String sql) throws ReflectiveOperationException;

    /**
     * Runs some work without JDBC batches, and restores the session's batch size.
     *
     * @param session the session that the work flushes
     * @param work what to run
     */
    void withoutBatching(Object session, Runnable work);
}
