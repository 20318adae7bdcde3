package org.eeoutbox.internal.host;

import org.jspecify.annotations.NullMarked;

/** A bean that the relay's EJB calls when it starts, and so in the naming context of the module that hosts the outbox. */
@NullMarked
public interface ModuleStart {
    /** Obtains what only that module can see. An exception fails the deployment. */
    void prepare();
}
