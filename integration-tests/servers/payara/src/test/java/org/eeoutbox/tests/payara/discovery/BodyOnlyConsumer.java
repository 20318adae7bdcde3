package org.eeoutbox.tests.payara.discovery;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.JsonObject;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** A consumer whose only parameter looks like a map of headers, but is the body. */
@ApplicationScoped
public class BodyOnlyConsumer {

    @Incoming("in")
    @Idempotent("body")
    public void on(JsonObject body) {}
}
