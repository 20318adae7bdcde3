package org.eeoutbox.tests.tracing;

import org.eeoutbox.lab.ArtemisBroker;

/** The agent alone, with JMS on Artemis. */
class AgentJmsIT extends AgentContract {
    @Override
    ShopWar startBroker() {
        ArtemisBroker broker = closedAtEnd(ArtemisBroker.withDefaultCredits("orders"));
        return ShopWar.of(
                ShopWar.OWN_CONNECTOR + "|outbox-jms|artemis-(jakarta-client|core-client|commons|selector)|netty-.*"
                        + "|commons-(beanutils|collections|logging)",
                "connector=outbox-jms",
                "initial-context-factory=org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory",
                "provider-url=" + broker.url(),
                "destination=orders");
    }
}
