package org.eeoutbox.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.nodes.TwoNodes.eventually;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueBrowser;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.eeoutbox.lab.ArtemisBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On Artemis, where one commit acks all the messages that the channel has received. */
@Timeout(300)
@Tag("smoke")
@Tag("guard")
class JmsLoopbackIT extends LoopbackContract {

    /** A stop that waits for all of it fails its test. */
    private static final Duration GRACE = Duration.ofHours(1);

    private static ArtemisBroker broker;
    private static ActiveMQConnectionFactory factory;

    @BeforeAll
    static void startBroker() {
        broker = new ArtemisBroker();
        factory = new ActiveMQConnectionFactory(broker.url());
    }

    @AfterAll
    static void stopBroker() {
        factory.close();
        broker.close();
    }

    @Override
    void createDestination() {
        broker.createQueue(destination);
        for (String prefix : List.of("mp.messaging.outgoing.steps.", "mp.messaging.incoming.steps-loopback.")) {
            settings.put(prefix + "connector", "outbox-jms");
            settings.put(
                    prefix + "initial-context-factory",
                    "org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory");
            settings.put(prefix + "provider-url", broker.url());
            settings.put(prefix + "destination", destination);
        }
    }

    @Override
    void outlastTimeouts() {
        eventually().until(node::isDisconnectedForPause);
    }

    /** A browser does not see the messages that a consumer holds. */
    @Override
    long queued() throws JMSException {
        try (JMSContext context = factory.createContext();
                QueueBrowser browser = context.createBrowser(context.createQueue(destination))) {
            Enumeration<?> messages = browser.getEnumeration();
            return Collections.list(messages).size();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPauseLetsTheReceivedMessagesFinishAndCommitsThem(boolean readsAhead) throws Exception {
        startAndBlock(readsAhead);
        Pause.begin();
        Thread heartbeat = new Thread(node::heartbeat);
        heartbeat.start();
        eventually().until(() -> !heartbeat.isAlive() || heartbeat.getState() == Thread.State.TIMED_WAITING);
        unblock.complete(null);
        heartbeat.join();

        eventually().until(node::isDisconnectedForPause);
        assertThat(queued()).isEqualTo(EVENTS - calls.size());
        resume();
        assertThat(callsUpToOneMore()).isEqualTo(numbers(1, EVENTS + 1));
    }

    @Test
    void aSlowCallDoesNotDelayThePauseAndTheMessagesBehindItAreRolledBack() throws Exception {
        startAndBlock(true);
        Pause.begin();
        node.heartbeat();
        unblock.complete(null);

        eventually().until(node::isDisconnectedForPause);
        assertThat(calls).isEqualTo(numbers(1, BLOCKED));
        resume();
        assertThat(callsUpToOneMore())
                .endsWith(numbers(BLOCKED + 1, EVENTS + 1).toArray(Integer[]::new))
                .containsOnlyOnceElementsOf(numbers(BLOCKED + 1, EVENTS + 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopLetsTheReceivedMessagesFinishAndCommitsThem(boolean readsAhead) throws Exception {
        startAndBlock(readsAhead);
        node.close(GRACE, () -> unblock.complete(null));

        assertThat(queued()).isEqualTo(EVENTS - calls.size());
        startNode();
        assertThat(callsUpToOneMore()).isEqualTo(numbers(1, EVENTS + 1));
    }

    @Test
    void aFailureDuringAStopRollsBackWithoutWaitingForTheGrace() throws Exception {
        failsWhenUnblocked = true;
        startAndBlock(true);
        node.close(GRACE, () -> unblock.complete(null));

        assertThat(calls).isEqualTo(numbers(1, BLOCKED - 1));
        failsWhenUnblocked = false;
        startNode();
        assertThat(callsUpToOneMore()).endsWith(numbers(BLOCKED, EVENTS + 1).toArray(Integer[]::new));
    }

    private void startAndBlock(boolean readsAhead) throws Exception {
        if (readsAhead) {
            settings.put("outbox.consumer.steps.concurrency", "4");
        }
        startAndBlock();
    }
}
