package org.eeoutbox.tests.ear;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;
import org.jspecify.annotations.NullMarked;

/** Typed consumers that are an EJB in a WAR. Servers bind an EJB's interceptors in a way of their own. */
@NullMarked
@Stateless
public class Auditor {

    @Inject
    Effects effects;

    @Incoming("transfers")
    @Idempotent("audit")
    public void withInbox(Transfer transfer) {
        effects.insert("audit", transfer.id());
    }

    @Incoming("transfers")
    public void withoutInbox(Transfer transfer) {
        effects.insert("plain", transfer.id());
    }
}
