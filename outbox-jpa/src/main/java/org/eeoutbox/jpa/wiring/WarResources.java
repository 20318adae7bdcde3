package org.eeoutbox.jpa.wiring;

import jakarta.enterprise.context.Dependent;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.jspecify.annotations.NullMarked;

/**
 * The resources of an outbox in {@code WEB-INF/lib}. The jar with the classifier {@code ear} lacks this class: GlassFish
 * and Payara apply the annotations in an EAR's lib directory to every module, and reject each that sees no unit.
 */
@NullMarked
@Dependent
public class WarResources extends ModuleResources {
    @PersistenceContext(name = "outbox/em")
    private EntityManager em;

    /** For CDI. */
    protected WarResources() {}

    @Override
    public EntityManager entityManager() {
        return em;
    }
}
