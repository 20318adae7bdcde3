package org.eeoutbox.tests.backlog;

import org.eeoutbox.lab.ArtemisBroker;

/** JMS on Artemis. */
class ArtemisBacklogIT extends BacklogContract {
    @Override
    Setup start() {
        ArtemisBroker broker = closedAtEnd(ArtemisBroker.withDefaultCredits("backlog"));
        logs.add(broker.log());
        return new Setup(
                payaraMicro(),
                BacklogWar.of(
                        BacklogWar.OWN_CONNECTOR
                                + "|outbox-jms|artemis-(jakarta-client|core-client|commons|selector)|netty-.*"
                                + "|commons-(beanutils|collections|logging)|slf4j-(api|jdk14)",
                        "connector=outbox-jms",
                        "initial-context-factory=org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory",
                        "provider-url=" + broker.url(),
                        "destination=backlog"));
    }
}
