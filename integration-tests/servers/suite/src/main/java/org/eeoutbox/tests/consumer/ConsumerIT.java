package org.eeoutbox.tests.consumer;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;

/** Typed consumers on the defaults, which park a failing event. */
@NullMarked
@ArquillianTest
@Tag("smoke-wildfly")
@Tag("guard")
class ConsumerIT extends ConsumerContract {

    @Deployment
    static WebArchive war() {
        return JobWars.jobs()
                .config("mp.messaging.incoming.parcels-loopback.group.id", "parcels-loopback")
                .config("mp.messaging.incoming.quotes.group.id", "quotes")
                .config("mp.messaging.incoming.plain.group.id", "plain")
                // One quote fails five times.
                .config("outbox.consumer.quotes.attempts.max", "5")
                .build();
    }

    /** The call that parks the event uses no attempt. */
    @Override
    int callsBeforeQuarantine() {
        return 4;
    }
}
