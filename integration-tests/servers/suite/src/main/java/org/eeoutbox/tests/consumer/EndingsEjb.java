package org.eeoutbox.tests.consumer;

import jakarta.annotation.Resource;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.io.IOException;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.Idempotent;
import org.eeoutbox.tests.consumer.Endings.Asked;
import org.eeoutbox.tests.consumer.Endings.Effects;
import org.jspecify.annotations.NullMarked;

/** {@link Endings} in container-managed transactions. */
@NullMarked
@Stateless
public class EndingsEjb {

    @Inject
    Effects effects;

    @Resource
    SessionContext context;

    @Incoming("endings")
    public void rollback(Asked event) {
        effects.writeAndFailOnce(event, "ejb-rollback", context::setRollbackOnly);
    }

    @Incoming("endings")
    @Idempotent("ejb-rollback-inbox")
    public void rollbackWithInbox(Asked event) {
        effects.writeAndFailOnce(event, "ejb-rollback-inbox", context::setRollbackOnly);
    }

    @Incoming("endings")
    public void checked(Asked event) throws IOException {
        effects.writeAndThrowOnce(event, "ejb-checked");
    }

    @Incoming("endings")
    public void nack(Message<Asked> message) {
        effects.writeAndNackOnce(message, "ejb-nack");
    }
}
