package org.eeoutbox.jms;

import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/**
 * Commits batches and acks or nacks each of their messages. Splitting a batch keeps the order, because the relay has only
 * one event of an aggregate in flight. Not thread-safe.
 */
final class BatchWriter implements SendQueue.Writer {

    /** Messages that share a transaction. An isolated one has been in a transaction whose commit failed. */
    private record Part(List<JmsSend> sends, boolean isolated) {}

    /** Liberty's log has 10 MB by default. A larger message may never fit, so it must not stop the whole channel. */
    private static final int FITS_AN_EMPTY_LOG = 1 << 20;

    private final JmsSettings settings;
    private final List<JmsSource> sources;
    private final JmsClient client;
    private final LongSupplier nanoClock;
    private final Deque<Part> parts = new ArrayDeque<>();

    /** The sources are those of all the application's incoming channels. */
    BatchWriter(JmsSettings settings, List<JmsSource> sources, LongSupplier nanoClock) {
        this.settings = settings;
        this.sources = sources;
        this.client = new JmsClient(settings);
        this.nanoClock = nanoClock;
    }

    @Override
    public void write(List<JmsSend> batch) {
        for (JmsSource source : sources) {
            try {
                source.createFor(settings);
            } catch (Exception e) {
                String action = "subscribe the application's own consumers to '" + source.settings.destination + "'";
                nackAll(batch, JmsFailure.ofChannel(source.settings, action, e));
                return;
            }
        }
        add(batch, false);
        while (!parts.isEmpty()) {
            Part part = parts.remove();
            part.sends.removeIf(send -> send.expire(nanoClock.getAsLong()));
            if (!part.sends.isEmpty() && send(part) && commit(part)) {
                part.sends.forEach(JmsSend::ack);
            }
        }
    }

    @Override
    public void close() {
        parts.clear();
        client.reset();
    }

    private boolean send(Part part) {
        int current = -1;
        try {
            // JTA hides why a commit failed. Outside a transaction, Artemis accepts a duplicate and drops it.
            Session session = part.isolated ? client.beginWithoutJta() : client.begin();
            Map<String, MessageProducer> producers = new HashMap<>();
            for (JmsSend send : part.sends) {
                current++;
                OutgoingEvent event = send.event();
                MessageProducer producer = producer(event.destination(), producers);
                // A Java agent replaces the message's traceparent by a child of the current span.
                ParentSpan.of(event.content().headers())
                        .run(() -> producer.send(event.toMessage(session, settings.text)));
            }
            current = -1;
            for (MessageProducer producer : producers.values()) {
                producer.close();
            }
            return true;
        } catch (Exception e) {
            if (current < 0) {
                nackAll(part.sends, JmsFailure.ofChannel(settings, "connect through '" + settings.factory + "'", e));
            } else {
                failed(part, current, e);
            }
            client.reset();
            return false;
        }
    }

    /** Producers last for one batch, since Artemis checks only once that a producer's queue exists. */
    private MessageProducer producer(String destination, Map<String, MessageProducer> open) throws JMSException {
        MessageProducer producer = open.get(destination);
        if (producer == null) {
            producer = client.persistentProducer(destination);
            open.put(destination, producer);
        }
        return producer;
    }

    private boolean commit(Part part) {
        try {
            client.commit();
            return true;
        } catch (Exception e) {
            if (JmsFailure.isStoreFull(e)) {
                // Trying each message alone would only fill the server's log.
                failed(part, 0, e);
            } else if (!part.isolated) {
                // One duplicate is enough for Artemis to roll back the new messages too.
                part.sends.forEach(send -> add(List.of(send), true));
            } else if (JmsFailure.isDuplicate(e)) {
                return true;
            } else {
                failed(part, 0, e);
            }
            client.reset();
            return false;
        }
    }

    /** The messages before and after the failed one are retried apart, so that many failures take linear time. */
    private void failed(Part part, int index, Exception cause) {
        OutgoingEvent event = part.sends.get(index).event();
        String destination = event.destination();
        boolean othersFillTheLog =
                part.isolated && JmsFailure.isLogFull(cause) && event.content().payloadSize() <= FITS_AN_EMPTY_LOG;
        JmsFailure failure = othersFillTheLog
                ? JmsFailure.ofChannel(settings, "send to '" + destination + "'", cause)
                : JmsFailure.ofSend(settings, destination, cause);
        if (failure.trouble() == Trouble.CHANNEL) {
            nackAll(part.sends, failure);
            return;
        }
        part.sends.get(index).nack(failure);
        List<JmsSend> later = new ArrayList<>();
        for (JmsSend send : part.sends.subList(index + 1, part.sends.size())) {
            if (failure.trouble() == Trouble.DESTINATION
                    && send.event().destination().equals(destination)) {
                send.nack(failure);
            } else {
                later.add(send);
            }
        }
        add(part.sends.subList(0, index), false);
        add(later, false);
    }

    private void nackAll(List<JmsSend> current, JmsFailure failure) {
        current.forEach(send -> send.nack(failure));
        parts.forEach(part -> part.sends.forEach(send -> send.nack(failure)));
        parts.clear();
    }

    private void add(List<JmsSend> sends, boolean isolated) {
        parts.add(new Part(new ArrayList<>(sends), isolated));
    }
}
