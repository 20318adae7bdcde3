package org.eeoutbox.tests.payara.discovery;

import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Gives the channel of a shared jar's class a destination, without naming that class. */
@ApplicationScoped
public class CardReader {

    @Incoming("cards")
    public void on(String json) {}
}
