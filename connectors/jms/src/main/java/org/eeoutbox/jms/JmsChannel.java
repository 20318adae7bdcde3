package org.eeoutbox.jms;

import jakarta.jms.Connection;
import jakarta.jms.JMSSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.connector.HeartbeatListener;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.CloudEventAttributes;
import org.eeoutbox.spi.broker.DestinationTemplate;
import org.jspecify.annotations.Nullable;

/** The relay's view of one JMS channel. Thread-safe. */
final class JmsChannel implements BoundChannel, HeartbeatListener {

    private static final int PROBE_SECONDS = 3;

    private final JmsSettings settings;
    private final DestinationTemplate destination;
    private final JndiCheck names;
    private @Nullable FutureTask<Boolean> probe;
    private @Nullable Thread probeThread;

    JmsChannel(JmsSettings settings, DestinationTemplate destination) {
        this.settings = settings;
        this.destination = destination;
        this.names = new JndiCheck(
                settings, task -> ServerThreads.factory().newThread(task).start(), System::nanoTime);
    }

    @Override
    public OutgoingEvent message(OutboxEvent event, CloudEventAttributes cloudEvent) {
        Map<String, String> properties = PropertyNames.ofHeaders(event.message().headers());
        cloudEvent.forEach(event, (name, value) -> properties.put(PropertyNames.ofAttribute(name), value));
        properties.put("JMSXGroupID", event.message().aggregateId());
        return new OutgoingEvent(
                destination(event),
                properties,
                event.message(),
                settings.duplicateDetection ? cloudEvent.deduplicationId(event) : null);
    }

    @Override
    public Duration deliveryTimeout() {
        return settings.sendTimeout;
    }

    @Override
    public Optional<Trouble> classify(Throwable failure) {
        if (failure instanceof JmsFailure known) {
            boolean wholeChannel = known.trouble() == Trouble.DESTINATION && destination.isConstant();
            return Optional.of(wholeChannel ? Trouble.CHANNEL : known.trouble());
        }
        return Optional.empty();
    }

    /** JMS has no connect timeout, so the attempt gets a thread. There is at most one. */
    @Override
    public synchronized boolean probe() {
        if (probe == null || probe.isDone() || probeThread == null || !probeThread.isAlive()) {
            FutureTask<Boolean> next = new FutureTask<>(() -> {
                try (Connection connection = new Provider(settings).connect()) {
                    connection.createSession().close();
                    return true;
                } catch (JMSSecurityException brokerHasResponded) {
                    return true;
                }
            });
            probeThread = ServerThreads.factory().newThread(next);
            probeThread.start();
            probe = next;
        }
        try {
            return probe.get(PROBE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public Optional<DestinationTemplate> template() {
        return Optional.of(destination);
    }

    @Override
    public void heartbeat() {
        names.runIfDue();
    }

    @Override
    public String system() {
        return "jms";
    }

    @Override
    public String destination(OutboxEvent event) {
        return destination.resolve(event);
    }
}
