package org.eeoutbox.hibernate;

import org.eeoutbox.internal.persistence.GenerationSettings;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.model.relational.Namespace;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

/**
 * Hides {@code outbox_event} from Hibernate's schema tools. Otherwise {@code validate} would fail before the outbox can
 * create its tables, and {@code update} would alter column types. An action that drops the application's tables still
 * sees it, so that no events are published about data that is gone.
 *
 * <p>Also keeps the entity out of the second-level cache, where the shared cache mode ALL would put it in spite of the
 * mapping file. Hibernate loads this class as a service.
 */
public final class HibernateIntegrator implements Integrator {

    @Override
    public void integrate(Metadata metadata, BootstrapContext context, SessionFactoryImplementor factory) {
        PersistentClass entity = metadata.getEntityBinding("org.eeoutbox.jpa.EventRow");
        if (entity != null) {
            entity.setCached(false);
        }
        ConfigurationService config = context.getServiceRegistry().requireService(ConfigurationService.class);
        if (entity != null && !new GenerationSettings(config.getSettings()).hibernateDrops()) {
            for (Namespace namespace : metadata.getDatabase().getNamespaces()) {
                namespace.getTables().remove(entity.getTable());
            }
        }
    }

    @Override
    public void disintegrate(SessionFactoryImplementor factory, SessionFactoryServiceRegistry registry) {}
}
