package org.eeoutbox.internal.persistence;

import java.util.List;

/** The service through which outbox-jpa, which names no provider, reads Hibernate's mapping from outbox-hibernate. */
public interface HibernateColumns {

    /** How a value reaches the driver. */
    enum Binding {
        /** As a native UUID. */
        UUID,
        /** As bytes of a fixed length. */
        BINARY,
        /** As a timestamp in UTC. */
        TIMESTAMP_UTC,
        /** As a timestamp with its offset. */
        TIMESTAMP_WITH_TIMEZONE,
        /** Through a converter, or as nationalized text. */
        CONVERTED,
        /** In another way. */
        OTHER
    }

    /**
     * One mapped column.
     *
     * @param table the table, with its schema if the unit sets one
     * @param name the column's name
     * @param binding how its values are bound
     */
    record Column(String table, String name, Binding binding) {}

    /**
     * The columns of an entity in the unit of this Hibernate session.
     *
     * @param session an EntityManager's delegate
     * @param entity a mapped class
     * @return every column, including the id
     */
    List<Column> of(Object session, Class<?> entity);
}
