package org.eeoutbox.tests.consumer;

import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Typed consumers whose failing events are retried instead of parked, and whose Kafka groups have derived names. */
@NullMarked
@ArquillianTest
class UnparkedConsumerIT extends ConsumerContract {

    @Deployment
    static WebArchive war() {
        return JobWars.jobs()
                .config("outbox.consumer.on-failure", "retry")
                .config("outbox.messaging.derived-names", "true")
                .build();
    }

    @Override
    int callsBeforeQuarantine() {
        return 3;
    }
}
