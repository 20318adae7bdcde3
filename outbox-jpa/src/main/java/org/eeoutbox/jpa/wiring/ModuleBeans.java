package org.eeoutbox.jpa.wiring;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/**
 * An EJB module has a subclass of this, through which the outbox in the EAR's lib directory sees that module's beans. It
 * is separate from {@link ModuleResources} because Payara can inject it before the module's JNDI names are bound.
 *
 * <p>Code that outbox-starter-ear has generated extends this class, so it must keep its name.
 */
@NullMarked
public abstract class ModuleBeans {
    @Inject
    @Any
    @SuppressWarnings("NullAway.Init")
    private Instance<Object> beans;

    /** For CDI. */
    protected ModuleBeans() {}

    /** All beans that the module can inject. */
    public Instance<Object> beans() {
        return beans;
    }
}
