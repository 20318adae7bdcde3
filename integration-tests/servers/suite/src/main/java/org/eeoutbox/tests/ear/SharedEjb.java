package org.eeoutbox.tests.ear;

import jakarta.ejb.Stateless;
import org.eeoutbox.EventId;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** An idempotent method in an EJB module, which belongs to neither WAR. */
@NullMarked
@Stateless
public class SharedEjb {

    @Idempotent("ejb")
    public void once(@EventId String id, Runnable effect) {
        effect.run();
    }
}
