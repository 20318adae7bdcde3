package org.eeoutbox.tests.consumer;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Typed consumers of a program without {@code outbox.defaults}: nothing is parked, and Kafka groups have derived names. */
@NullMarked
@ArquillianTest
class FirstDefaultsIT extends ConsumerContract {

    @Deployment
    static WebArchive war() {
        return JobWars.jobs().withoutDefaultsKey().build();
    }

    @Override
    int callsBeforeQuarantine() {
        return 3;
    }
}
