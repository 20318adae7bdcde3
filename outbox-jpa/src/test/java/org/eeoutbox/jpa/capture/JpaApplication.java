package org.eeoutbox.jpa.capture;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.eeoutbox.internal.persistence.GenerationSettings;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;

/** One run of an application: a real persistence unit with capture, wired as in a server. */
final class JpaApplication implements AutoCloseable {

    private final EntityManagerFactory unit;
    private final Schema schema;
    private final EntityCapture entities;
    private int persisted;

    JpaApplication(Provider provider, DataSource source, Map<String, String> settings, Schema.Mode mode) {
        this(provider.start(source, settings), source, new GenerationSettings(settings).generatesTables(), mode);
    }

    private JpaApplication(EntityManagerFactory unit, DataSource source, boolean generates, Schema.Mode mode) {
        this(
                unit,
                new Schema(
                        source,
                        mode,
                        TableNames.DEFAULT,
                        generates ? Optional.of(unit::getMetamodel) : Optional.empty()),
                EntityCapture.Mode.ENTITY);
    }

    JpaApplication(EntityManagerFactory unit, Schema schema, EntityCapture.Mode mode) {
        this.unit = unit;
        this.schema = schema;
        this.entities = new EntityCapture(mode, schema);
    }

    void transaction(Consumer<EntityManager> work) {
        schema.dialect();
        try (EntityManager em = unit.createEntityManager()) {
            entities.prepare(em);
            em.getTransaction().begin();
            try {
                work.accept(em);
                em.getTransaction().commit();
            } finally {
                if (em.getTransaction().isActive()) {
                    em.getTransaction().rollback();
                }
            }
        }
    }

    void commit(PendingEvent... events) {
        transaction(em -> capture(em, events));
    }

    void capture(EntityManager em, PendingEvent... events) {
        new EventWriter(TransactionSql.early(em), schema, entities).persist(counting(em), List.of(events));
    }

    /** How often capture has called {@code em.persist}. */
    int persisted() {
        return persisted;
    }

    private EntityManager counting(EntityManager em) {
        Class<?>[] types = {EntityManager.class};
        return (EntityManager) Proxy.newProxyInstance(getClass().getClassLoader(), types, (self, method, arguments) -> {
            persisted += method.getName().equals("persist") ? 1 : 0;
            try {
                return method.invoke(em, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    @Override
    public void close() {
        unit.close();
    }
}
