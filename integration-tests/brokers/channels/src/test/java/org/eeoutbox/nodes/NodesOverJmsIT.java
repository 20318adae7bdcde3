package org.eeoutbox.nodes;

import java.util.Map;

class NodesOverJmsIT extends ArtemisNodes {
    @Override
    Map<String, String> createDestination() {
        broker.createQueue(destination);
        return Map.of(
                "connector",
                "outbox-jms",
                "initial-context-factory",
                "org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory",
                "provider-url",
                broker.url(),
                "destination",
                destination);
    }

    @Override
    boolean rollsBackFinishedCalls() {
        return true;
    }

    @Override
    void outlastTimeouts() {
        awaitDisconnected();
    }
}
