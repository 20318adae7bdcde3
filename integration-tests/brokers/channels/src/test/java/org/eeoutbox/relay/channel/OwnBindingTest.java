package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.ledger.LedgerConnector;
import com.example.ledger.LedgerConnector.Ledger;
import jakarta.enterprise.inject.se.SeContainer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.relay.engine.BrokerDestination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.spi.FailureClassifier;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.testing.internal.RelayContainer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A binding that an application registers, with Weld and SmallRye. */
class OwnBindingTest {

    private final Map<String, String> settings = new HashMap<>(
            Map.of("outbox.channels", "books", "mp.messaging.outgoing.books.connector", LedgerConnector.NAME));
    private final Logger logger = Logger.getLogger("org.eeoutbox.relay");
    private final List<String> log = new CopyOnWriteArrayList<>();
    private SeContainer container;
    private Ledger ledger;
    private BrokerDestination publisher;
    private FailureClassifier classifier;

    private void start() {
        logger.setFilter(entry -> log.add(entry.getMessage()));
        container = RelayContainer.start(settings, LedgerConnector.class, Ledger.class);
        ChannelExtension extension = container.select(ChannelExtension.class).get();
        Destinations all = extension.destinations(container.getBeanManager().createInstance());
        publisher = event -> ((BrokerDestination) all.byChannel().apply(event.channel())).publish(event);
        classifier = extension.classifier(container.getBeanManager().createInstance());
        ledger = container.select(Ledger.class).get();
    }

    @AfterEach
    void stop() {
        logger.setFilter(null);
        if (container != null && container.isRunning()) {
            container.close();
        }
    }

    @Test
    void publishesWithItsDefaultsAndMetadataAndClassifiesFailures() {
        start();
        assertThat(publisher.publish(event("42"))).isCompleted();
        assertThat(ledger.entries.get(0).attributes()).containsEntry("subject", "42");

        Throwable failure = publisher
                .publish(event("invalid"))
                .handle((none, cause) -> cause)
                .toCompletableFuture()
                .getNow(null);
        assertThat(failure).hasMessage("invalid entry");
        assertThat(classifier.classify(event("invalid"), failure)).isEqualTo(Trouble.PERMANENT);
    }

    @Test
    void explicitSettingsOverrideItsDefaultsAndAreValidated() {
        String key = "mp.messaging.connector." + LedgerConnector.NAME + ".sync";
        settings.put(key, "false");
        assertThatThrownBy(this::start).hasStackTraceContaining("'" + key + "' is 'false'; it must be true");
    }

    @Test
    void replacedClientsAreClosedAndTheRestWithTheApplication() {
        start();
        reconnectFiveTimes();
        assertThat(ledger.connections).hasValue(2);
        container.close();
        assertThat(ledger.connections).hasValue(0);
        assertThat(log).noneMatch(line -> line.startsWith("OUTBOX-219"));
    }

    @Test
    void aConnectorVersionThatCannotBeControlledIsReportedAndStillPublishes() {
        start();
        ledger.incompatible = true;
        reconnectFiveTimes();
        assertThat(log).anyMatch(line -> line.startsWith("OUTBOX-219 Cannot close the client of channel 'books'"));
    }

    private void reconnectFiveTimes() {
        for (int i = 0; i < 5; i++) {
            assertThat(publisher.publish(event("invalid"))).isCompletedExceptionally();
            assertThat(publisher.publish(event("42"))).isCompleted();
        }
    }

    private static OutboxEvent event(String aggregate) {
        OutboxMessage message = OutboxMessage.about("account", aggregate)
                .type("booked")
                .channel("books")
                .build();
        return new OutboxEvent(UUID.randomUUID(), message, OptionalLong.of(1), OptionalLong.of(0), Instant.EPOCH, 0, 1);
    }
}
