package org.eeoutbox.tests.backlog;

import org.eeoutbox.lab.ArtemisBroker;

/** SmallRye's connector for AMQP 1.0, on Artemis. */
class AmqpBacklogIT extends BacklogContract {
    @Override
    Setup start() {
        ArtemisBroker broker = closedAtEnd(ArtemisBroker.withDefaultCredits("backlog"));
        logs.add(broker.log());
        return new Setup(
                payaraMicro(),
                BacklogWar.of(
                        "outbox-smallrye|smallrye-reactive-messaging-(api|amqp)|smallrye-(common|mutiny|reactive-converter)-.*"
                                + "|mutiny.*|jctools-core|jboss-logging|vertx-.*|netty-.*|proton-j",
                        "connector=smallrye-amqp",
                        "host=127.0.0.1",
                        "port=" + broker.port(),
                        "address=backlog"));
    }
}
