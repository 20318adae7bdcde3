package org.eeoutbox.hibernate;

import java.lang.reflect.Field;
import java.util.List;
import org.eeoutbox.internal.persistence.HibernateInserts;
import org.hibernate.Version;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.sql.model.MutationOperationGroup;
import org.hibernate.sql.model.ast.ColumnValueParameter;
import org.hibernate.sql.model.jdbc.AbstractJdbcMutation;

/**
 * Replaces the text of the INSERT that Hibernate has generated for an entity. Hibernate's own way, a custom SQL insert,
 * ends when the unit starts. The outbox's schema is not known by then, and its tables may not even exist.
 */
public final class StaticInserts implements HibernateInserts {

    /**
     * These versions read the text again for each insert. One that kept a copy would run its own statement unnoticed, and
     * store events without a sequence. Run {@code PostgreSqlRoundTripsIT} on a version before adding it.
     */
    static boolean isKnown(String version) {
        return version.matches("(6\\.6|7\\.[0-4])\\..*");
    }

    @Override
    public List<String> parameters(Object session, Class<?> entity) {
        return insertOf(session, entity).getParameterBinders().stream()
                .map(binder ->
                        ((ColumnValueParameter) binder).getColumnReference().getColumnExpression())
                .toList();
    }

    @Override
    public void replace(Object session, Class<?> entity, String sql) throws ReflectiveOperationException {
        Field text = AbstractJdbcMutation.class.getDeclaredField("sql");
        text.setAccessible(true);
        text.set(insertOf(session, entity), sql);
    }

    @Override
    public void withoutBatching(Object session, Runnable work) {
        SharedSessionContractImplementor hibernate = (SharedSessionContractImplementor) session;
        Integer own = hibernate.getJdbcBatchSize();
        hibernate.setJdbcBatchSize(1);
        try {
            work.run();
        } finally {
            hibernate.setJdbcBatchSize(own);
        }
    }

    private static AbstractJdbcMutation insertOf(Object session, Class<?> entity) {
        if (!isKnown(Version.getVersionString())) {
            throw new UnsupportedOperationException("the outbox does not know Hibernate " + Version.getVersionString());
        }
        MutationOperationGroup inserts = ((SharedSessionContractImplementor) session)
                .getFactory()
                .getMappingMetamodel()
                .getEntityDescriptor(entity)
                .getInsertCoordinator()
                .getStaticMutationOperationGroup();
        if (inserts == null || inserts.getNumberOfOperations() != 1) {
            throw new UnsupportedOperationException("Hibernate has no single, fixed INSERT for the entity");
        }
        return (AbstractJdbcMutation) inserts.getSingleOperation();
    }
}
